package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.UrlAuthority;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the JWT issuers that the tenant's own NetworkPolicy keeps its API servers from reaching. This is no validation
 * error, because another policy may allow the connection, or the under cluster may not enforce policies. No I/O.
 *
 * @param tenant the spec, with its defaults resolved
 */
public record BlockedIssuers(TenantControlPlane tenant) {
    private static final Pattern SERVICE_NAME = Pattern.compile("[^.]++(?:\\.[^.]++){1,2}?\\.svc(?:\\..*)?");

    /** Returns a warning with a remedy, or empty if no issuer is known to be blocked. */
    public Optional<String> warning() {
        if (!network().egressPolicy().equals(Optional.of(EgressPolicy.RESTRICTED))) {
            return Optional.empty();
        }
        List<String> blocked = tenant.kubernetes().jwtIssuers().stream()
                .map(issuer -> issuer.discoveryUrl().orElse(issuer.url()))
                .filter(this::isBlocked)
                .toList();
        return blocked.isEmpty()
                ? Optional.empty()
                : Optional.of("the tenant's NetworkPolicy does not allow connections to JWT issuer "
                        + String.join(", ", blocked)
                        + ", so its tokens are rejected unless another policy does. Remedy: add the issuer's address,"
                        + " or for a Service the range of its pods, to networkProfile.egressExceptions");
    }

    private NetworkProfile network() {
        return tenant.networkProfile();
    }

    private boolean isBlocked(String url) {
        try {
            UrlAuthority server = UrlAuthority.of(new URI(url));
            return !EgressObject.isOpenEverywhere(tenant, server.port()) && isBlockedHost(server.host());
        } catch (URISyntaxException e) {
            return false; // Validation reports the URL.
        }
    }

    /** Names are not resolved, so any exception is assumed to cover them. */
    private boolean isBlockedHost(String host) {
        if (!IpAddress.isValid(host)) {
            boolean isInside =
                    SERVICE_NAME.matcher(host.toLowerCase(Locale.ROOT)).matches()
                            || network().underClusterCidrs().containsAll(EgressObject.EVERYWHERE);
            return isInside && network().egressExceptions().isEmpty();
        }
        IpAddress address = IpAddress.parse(host);
        return Stream.concat(EgressObject.METADATA.stream(), network().underClusterCidrs().stream())
                        .anyMatch(range -> range.contains(address))
                && network().egressExceptions().stream().noneMatch(range -> range.contains(address));
    }
}
