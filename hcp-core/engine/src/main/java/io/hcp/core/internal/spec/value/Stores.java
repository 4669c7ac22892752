package io.hcp.core.internal.spec.value;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;

import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
import java.util.Optional;

/**
 * Identifies datastores by one string: the name of a DataStore, or {@link DataStoreProfile#DEDICATED_ETCD}. A spec with
 * {@code moveFrom} describes two of them.
 */
public final class Stores {
    private Stores() {}

    /** Returns the datastore that the spec asks for. */
    public static String of(TenantControlPlane spec) {
        return spec.dataStore().name().orElse(DEDICATED_ETCD);
    }

    public static boolean isDedicated(String store) {
        return store.equals(DEDICATED_ETCD);
    }

    /** Returns whether the settings of the tenant's own etcd apply, to the source of a move or to its target. */
    public static boolean hasOwnEtcd(DataStoreProfile profile) {
        return profile.name().isEmpty() || profile.moveFrom().equals(Optional.of(DEDICATED_ETCD));
    }

    /** Returns the spec of the tenant while its data is in this datastore. The result describes no move. */
    public static TenantControlPlane at(TenantControlPlane spec, String store) {
        return spec.dataStore().moveFrom().isEmpty() && of(spec).equals(store)
                ? spec
                : spec.withDataStore(spec.dataStore().movedTo(store).confirmed());
    }

    /** Returns the datastore's name for use in a sentence. */
    public static String describe(String store) {
        return isDedicated(store) ? "the dedicated etcd" : "datastore \"" + store + "\"";
    }
}
