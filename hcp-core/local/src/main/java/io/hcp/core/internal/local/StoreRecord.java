package io.hcp.core.internal.local;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the local backend remembers about a managed etcd, in file {@code etcd.yaml} of its directory.
 *
 * @param version the etcd version that has served; empty before the first start
 * @param phase until it is {@code Serving}, etcd refuses tenants, and its data need not be kept
 */
record StoreRecord(int clientPort, int peerPort, Optional<String> version, String phase) {
    static final String CREATING = "Creating";
    static final String RESTORING = "Restoring";
    static final String SERVING = "Serving";

    private static final ObjectCodec<StoreRecord, Draft> CODEC = new ObjectCodec<>(
            Draft::new,
            draft -> new StoreRecord(draft.clientPort, draft.peerPort, draft.version, draft.phase),
            List.of(
                    Field.required(
                            "clientPort",
                            "The port for clients.",
                            Codecs.INTEGER,
                            StoreRecord::clientPort,
                            (draft, port) -> draft.clientPort = port),
                    Field.required(
                            "peerPort",
                            "The port for peers.",
                            Codecs.INTEGER,
                            StoreRecord::peerPort,
                            (draft, port) -> draft.peerPort = port),
                    Field.optional(
                            "version",
                            "The version that has served.",
                            Codecs.TEXT,
                            StoreRecord::version,
                            (draft, version) -> draft.version = Optional.of(version)),
                    Field.required(
                            "phase",
                            "Creating, Restoring or Serving.",
                            Codecs.TEXT,
                            StoreRecord::phase,
                            (draft, phase) -> draft.phase = phase)));

    private static final class Draft {
        private int clientPort;
        private int peerPort;
        private Optional<String> version = Optional.empty();
        private String phase = SERVING;
    }

    static Optional<StoreRecord> read(TenantLayout layout) {
        Path file = file(layout);
        try {
            return Optional.of(Documents.read(CODEC, Files.readString(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw PrivateFiles.failure("read", file, e);
        } catch (InvalidSpecException e) {
            throw new HcpException(
                    ErrorKind.RECORD_DAMAGED, file + " is damaged: " + e.problems(), "correct the file by hand", e);
        }
    }

    void write(TenantLayout layout) {
        PrivateFiles.createDirectories(layout.root());
        PrivateFiles.write(file(layout), Documents.toYaml(CODEC, this));
    }

    private static Path file(TenantLayout layout) {
        return layout.root().resolve("etcd.yaml");
    }

    StoreRecord in(String next) {
        return new StoreRecord(clientPort, peerPort, version, next);
    }

    StoreRecord servedBy(String etcd) {
        return new StoreRecord(clientPort, peerPort, Optional.of(etcd), SERVING);
    }

    URI endpoint() {
        return URI.create("https://" + Blueprint.LOOPBACK + ":" + clientPort);
    }
}
