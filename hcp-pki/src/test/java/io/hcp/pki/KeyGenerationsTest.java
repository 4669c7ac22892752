package io.hcp.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.KeyAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyGenerationsTest {
    private static final TenantPki FIRST = TenantPki.create(List.of(), Fixtures.CLOCK);
    private static final CertificateTemplate CLIENT = CertificateTemplate.client("jane", Duration.ofHours(1));

    private static KeyGenerations rotated(KeyGenerations before) {
        return before.addAuthority(Authority.CLUSTER, PkiPolicy.DEFAULT, Fixtures.CLOCK)
                .addServiceAccountKey(KeyAlgorithm.ECDSA_P256)
                .change(KeyGenerations.Change.PROMOTE_NEWEST)
                .change(KeyGenerations.Change.WITHDRAW_OTHERS);
    }

    private static long chain(TenantPki pki) {
        return pki.authority(Authority.CLUSTER)
                .issue(CLIENT, Fixtures.CLOCK)
                .certificatePem()
                .lines()
                .filter(line -> line.contains("BEGIN"))
                .count();
    }

    @Test
    void texts_besideTheFirstGenerations_areReadAsADirectory(@TempDir Path tenant) throws IOException {
        PkiDirectory directory = PkiDirectory.at(tenant.resolve("pki"));
        directory.create(FIRST);
        KeyGenerations third = rotated(rotated(new KeyGenerations(FIRST)));

        for (Map.Entry<String, String> text : third.texts().entrySet()) {
            assertThat(text.getKey()).matches(KeyGenerations.PATHS);
            Files.writeString(directory.path().resolve(text.getKey()), text.getValue());
        }

        TenantPki read = directory.load(List.of());
        assertThat(read.generations(Authority.CLUSTER)).hasToString("Generations[1 withdrawn, 2 withdrawn, 3 signing]");
        assertThat(read.generations(Authority.ETCD)).hasToString("Generations[1 signing]");
        assertThat(read.serviceAccountKey().keyId())
                .isEqualTo(third.pki().serviceAccountKey().keyId());
        assertThat(chain(read)).isEqualTo(3);
    }

    @Test
    void addAuthority_manyTimes_keepsChainsShortEnoughForTls() {
        KeyGenerations tenth = Stream.iterate(new KeyGenerations(FIRST), KeyGenerationsTest::rotated)
                .skip(9)
                .findFirst()
                .orElseThrow();

        assertThat(chain(tenth.pki())).isEqualTo(6);
        assertThat(chain(tenth.signingAlone(Authority.CLUSTER, 9))).isEqualTo(1);
    }
}
