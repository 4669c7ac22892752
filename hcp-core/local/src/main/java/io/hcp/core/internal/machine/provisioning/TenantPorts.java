package io.hcp.core.internal.machine.provisioning;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.PortSpace;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.gateway.Records.Stored;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses a tenant's ports and stores them in its {@code tenant.yaml}, so that no two tenants on a machine get the same
 * port.
 */
public record TenantPorts(PortSpace space, Records records, Lease lease) {
    /**
     * Stores a spec with the tenant's existing ports, or with newly chosen ports.
     *
     * @param from the stored spec and state on which the plan is based
     * @param change a further change to store in the same write; must be deterministic
     * @param check throws to prevent the write; runs under the ports lock, so no other tenant is created concurrently
     * @throws HcpException with kind {@code CONFLICT} if the stored spec or state has changed since planning
     */
    void record(
            TenantControlPlane desired,
            Optional<TenantRecord> from,
            UnaryOperator<TenantRecord> change,
            Runnable check) {
        space.choosing(choice -> {
            check.run();
            Optional<Stored> stored = records.read();
            Optional<TenantRecord> known = stored.map(Stored::record);
            checkRequested(desired, known, choice);
            Ports assigned = known.map(TenantRecord::ports).orElseGet(() -> choose(desired, choice));
            Ports ports = withTunnel(assigned, desired, choice).asDesired(desired);
            TenantRecord before = known.orElseGet(() -> TenantRecord.of(desired, ports));
            TenantRecord next = change.apply(before.withSpec(desired).withPorts(ports));
            if (!known.equals(from) && !known.equals(Optional.of(next))) {
                throw new HcpException(
                        ErrorKind.CONFLICT,
                        "tenant \"" + desired.name() + "\" was modified concurrently",
                        "check the tenant's current state, then retry");
            }
            records.write(lease, next, stored.map(Stored::revision));
            return true;
        });
    }

    private static void checkRequested(
            TenantControlPlane desired, Optional<TenantRecord> known, PortSpace.Choice choice) {
        Ports assigned = known.map(TenantRecord::ports).orElse(Ports.UNASSIGNED);
        desired.networkProfile()
                .port()
                .ifPresent(port -> checkRequested(desired.name(), port.number(), assigned.withApiServer(0), choice));
        desired.addons()
                .konnectivityPort()
                .ifPresent(port -> checkRequested(desired.name(), port.number(), assigned.withAgents(0), choice));
    }

    private static void checkRequested(String name, int port, Ports others, PortSpace.Choice choice) {
        boolean anothers =
                choice.keeper(port).filter(tenant -> !tenant.equals(name)).isPresent();
        if (others.asList().contains(port) || anothers) {
            throw new HcpException(
                    ErrorKind.PORT_BUSY,
                    "port %d of tenant \"%s\" is reserved for another component or tenant".formatted(port, name),
                    "apply the tenant with another port(...), preferably below 20000");
        }
    }

    private static Ports choose(TenantControlPlane desired, PortSpace.Choice choice) {
        return Ports.of(choice.choose(Ports.UNASSIGNED.asList().size(), asked(desired)));
    }

    /**
     * Returns the ports that the spec sets explicitly. These must be excluded when ports are chosen for other
     * components.
     */
    private static Set<Integer> asked(TenantControlPlane desired) {
        return Stream.of(desired.networkProfile().port(), desired.addons().konnectivityPort())
                .flatMap(Optional::stream)
                .map(Port::number)
                .collect(Collectors.toSet());
    }

    /**
     * Assigns the Konnectivity ports when Konnectivity is first enabled. The tenant keeps these ports even if
     * Konnectivity is disabled later.
     */
    private static Ports withTunnel(Ports assigned, TenantControlPlane desired, PortSpace.Choice choice) {
        if (!desired.addons().konnectivity() || assigned.tunnel().isAssigned()) {
            return assigned;
        }
        Set<Integer> without = new HashSet<>(asked(desired));
        without.addAll(assigned.asList());
        return assigned.with(
                Component.KONNECTIVITY_SERVER,
                choice.choose(assigned.tunnel().asList().size(), without));
    }

    /**
     * Assigns new ports to a component, unless the spec requests its port or clients may already know it. Returns
     * whether the ports changed.
     */
    public boolean exchange(Component component) {
        return space.choosing(choice -> {
            Optional<Stored> stored = records.read();
            if (stored.isEmpty() || stored.get().record().bootstrapped()) {
                return false;
            }
            TenantRecord tenant = stored.get().record();
            if (isAsked(component, tenant.spec())) {
                return false;
            }
            Set<Integer> assigned = Set.copyOf(tenant.ports().asList());
            List<Integer> others = choice.choose(tenant.ports().of(component).size(), assigned);
            records.write(
                    lease,
                    tenant.withPorts(tenant.ports().with(component, others)),
                    Optional.of(stored.get().revision()));
            return true;
        });
    }

    private static boolean isAsked(Component component, TenantControlPlane tenant) {
        return switch (component) {
            case KUBE_APISERVER -> tenant.networkProfile().port().isPresent();
            case KONNECTIVITY_SERVER -> tenant.addons().konnectivityPort().isPresent();
            default -> false;
        };
    }
}
