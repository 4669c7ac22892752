package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import java.util.Map;
import java.util.TreeMap;

/** Renders the flags of a shared etcd that the library runs, as additions to those of a tenant's own etcd. */
public final class SharedEtcdConfig {
    private static final String CLIENT_CAS = "client-ca-bundle.crt";

    /** The API servers of the tenants do not compact a shared etcd. */
    private static final Map<String, String> DEFAULTS =
            Map.of("auto-compaction-mode", "periodic", "auto-compaction-retention", "5m");

    private SharedEtcdConfig() {}

    /**
     * Renders etcd. Its peer port trusts only the members' CA, so that no tenant can pose as a member.
     *
     * @param clientCas the members' CA and the CA that signs the tenants' certificates, as PEM
     * @param admitsTenants false until authentication is enabled and the data is complete. etcd then trusts only the
     *     members' CA
     */
    public static ComponentBlueprint of(BlueprintInput input, String version, String clientCas, boolean admitsTenants) {
        ComponentBlueprint own = EtcdConfig.of(input);
        Map<String, String> flags = new TreeMap<>(DEFAULTS);
        flags.putAll(own.flags());
        // The gateway would send the requests of all clients with the member's own certificate.
        flags.put("enable-grpc-gateway", "false");
        if (admitsTenants) {
            flags.put(
                    "trusted-ca-file",
                    input.files(Component.ETCD).config(CLIENT_CAS).toString());
        }
        return new ComponentBlueprint(
                Component.ETCD,
                version,
                flags,
                Map.of(input.layout().config(CLIENT_CAS), ConfigFile.of(clientCas)),
                own.health());
    }
}
