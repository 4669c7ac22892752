package io.hcp.core.internal.spec;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.rules.ExistingTenantRemedies;
import io.hcp.core.internal.spec.rules.Rule;
import io.hcp.core.internal.spec.value.EtcdQuota;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates a spec with its defaults, and reports the problems in terms of what the user wrote. No I/O.
 *
 * @param written the spec as the user wrote it
 * @param resolved the same spec, with defaults resolved
 * @param existing supplies the tenant's current spec, if it exists; called only if there is a problem
 */
public record SubmittedSpec(
        TenantControlPlane written, TenantControlPlane resolved, Supplier<Optional<TenantControlPlane>> existing) {
    private static final String SERVICES = "spec.networkProfile.serviceCidrs";
    private static final String PODS = "spec.networkProfile.podCidrs";
    private static final String QUOTA = "spec.dataStore.etcd.quotaBackendBytes";

    /**
     * Validates like {@link SpecValidator#check(TenantControlPlane, List, Supplier)}. If a problem involves a field that
     * the user did not set, its remedy says where the value comes from.
     */
    public void check(List<Rule> backend, Supplier<? extends Collection<AcceptedSpec>> accepted) {
        try {
            SpecValidator.check(resolved, backend, accepted);
        } catch (InvalidSpecException e) {
            Optional<TenantControlPlane> current = existing.get();
            Map<String, String> notes = notesOnUnsetFields(current);
            throw new InvalidSpecException(e.problems().stream()
                    .map(problem -> current.map(before -> ExistingTenantRemedies.adapt(problem, before, resolved))
                            .orElse(problem))
                    .map(problem -> annotated(problem, notes))
                    .toList());
        }
    }

    private Map<String, String> notesOnUnsetFields(Optional<TenantControlPlane> current) {
        Map<String, String> defaults = values(ClusterDefaults.resolve(written, Optional.empty()));
        Map<String, String> notes = values(resolved);
        notes.keySet().removeAll(Documents.values(written).keySet());
        notes.replaceAll((path, value) -> "; %s is unset, and %s is %s"
                .formatted(
                        path,
                        value,
                        current.isEmpty() || value.equals(defaults.get(path))
                                ? "its default"
                                : "the value that the tenant already has"));
        return notes;
    }

    /** Includes the quota, whose default is not stored in the spec. */
    private static Map<String, String> values(TenantControlPlane spec) {
        Map<String, String> values = new TreeMap<>(Documents.values(spec));
        values.put(QUOTA, EtcdQuota.of(spec.dataStore().etcd()).toString());
        return values;
    }

    private Problem annotated(Problem problem, Map<String, String> notes) {
        String added = Stream.concat(Stream.of(problem.path().replaceFirst("\\[\\d+]$", "")), comparedFields(problem))
                .distinct()
                .map(path -> notes.getOrDefault(path, ""))
                .collect(Collectors.joining());
        return new Problem(problem.code(), problem.path(), problem.value(), problem.remedy() + added);
    }

    /** Returns the other fields with which the violated rule compares the problem's field. */
    private Stream<String> comparedFields(Problem problem) {
        return switch (problem.code()) {
            case "CidrOverlap",
                    "CidrFamilyMismatch",
                    "DnsAddressOutOfRange",
                    "DnsAddressWithoutRange",
                    "DnsAddressReserved",
                    "AddressFamilyMismatch" -> Stream.of(SERVICES);
            case "AddressInCidr" -> Stream.of(isInServices() ? SERVICES : PODS);
            case "NodeMaskConflict" -> Stream.of(PODS);
            case "RequestAboveLimit" -> Stream.of(problem.path().replace(".requests.", ".limits."));
            case "LeafOutlivesAuthority" -> Stream.of("spec.pki.authorityValidity");
            case "StorageTooSmall" -> Stream.of(QUOTA);
            case "NodePortOnly" -> Stream.of("spec.networkProfile.exposure");
            default -> Stream.empty();
        };
    }

    private boolean isInServices() {
        return resolved.networkProfile().address().stream()
                .anyMatch(address ->
                        resolved.networkProfile().serviceCidrs().stream().anyMatch(range -> range.contains(address)));
    }
}
