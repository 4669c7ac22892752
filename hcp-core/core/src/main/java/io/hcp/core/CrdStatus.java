package io.hcp.core;

/**
 * The state of one of the library's CustomResourceDefinitions in the under cluster. Immutable.
 *
 * @param name the name of the CRD, for example {@code tenantcontrolplanes.hcp.io}
 * @param state how the installed CRD compares with the one that this version of the library needs
 * @see KubernetesBackend#checkCrds()
 */
public record CrdStatus(String name, State state) {
    /** How an installed CRD compares with the one that this version of the library needs. */
    public enum State {
        /** The CRD has the required revision or a later one. */
        CURRENT,
        /** The CRD is older, so the API server would drop fields that this version stores. */
        OUTDATED,
        /** The CRD is not installed. */
        MISSING
    }
}
