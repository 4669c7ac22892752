package io.hcp.core.internal.cluster.crd;

import java.util.List;
import java.util.stream.Stream;

/** The cluster-scoped objects that the library needs in the under cluster. No I/O. */
public final class InstalledObjects {
    /**
     * The revision of the CRDs and ClusterRoles. Increment it whenever these objects change, so that an older library
     * does not overwrite newer objects. Do not increment it if only descriptions or messages change, because a higher
     * revision forces users to call {@code install()} again.
     */
    public static final int REVISION = 18;

    private InstalledObjects() {}

    /** Returns the CRDs, followed by the ClusterRoles. */
    public static List<InstalledObject> all() {
        return Stream.concat(crds().stream(), Roles.all().stream()).toList();
    }

    /** Returns the CRDs. */
    public static List<InstalledObject> crds() {
        return Stream.concat(Stream.of(TenantCrd.object(), DataStoreCrd.object()), RequestCrds.all().stream())
                .toList();
    }
}
