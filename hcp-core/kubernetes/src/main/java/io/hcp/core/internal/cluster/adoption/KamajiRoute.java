package io.hcp.core.internal.cluster.adoption;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An Ingress or TLSRoute that Kamaji has created for a tenant's API. It has the tenant's name and leads to the tenant's
 * Service, so it keeps working after an adoption. No I/O.
 *
 * @param field the field of Kamaji's {@code spec.controlPlane} that asks for it
 */
record KamajiRoute(String field, Kind kind) {

    /** Returns the routes that Kamaji's TenantControlPlane asks for. */
    static List<KamajiRoute> of(ClusterObject resource) {
        return Stream.of(new KamajiRoute("ingress", Kind.INGRESS), new KamajiRoute("gateway", Kind.TLS_ROUTE))
                .filter(route ->
                        !resource.object("spec", "controlPlane", route.field).isEmpty())
                .toList();
    }

    /** Returns the route's host name, without a port. */
    Optional<String> hostname(ClusterObject resource) {
        return resource.text("spec", "controlPlane", field, "hostname")
                .map(host -> host.replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT));
    }
}
