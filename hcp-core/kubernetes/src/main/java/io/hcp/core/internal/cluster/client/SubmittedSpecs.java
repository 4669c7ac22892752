package io.hcp.core.internal.cluster.client;

import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UserMetadata;
import io.hcp.core.internal.cluster.state.AcceptedSpecs;
import io.hcp.core.internal.cluster.state.ExistingVolumes;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.SubmittedSpec;
import io.hcp.core.internal.spec.UpdatedSpec;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.MoveRules;
import io.hcp.core.internal.spec.value.Stores;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Validates the specs that a client submits, and renders their custom resources as a user would write them. No I/O. */
final class SubmittedSpecs {
    private static final String SPEC = "spec";

    private SubmittedSpecs() {}

    static ClusterObject create(String namespace, TenantControlPlane spec) {
        new SubmittedSpec(spec, ClusterDefaults.resolve(spec, Optional.empty()), Optional::empty)
                .check(ClusterRules.ALL, List::of);
        return UserMetadata.write(ClusterObject.named(Kind.TENANT, namespace, spec.name()), spec)
                .with(tree(spec), SPEC);
    }

    /** Returns the object with the changed fields. Other fields keep their notation, and defaults stay unset. */
    static ClusterObject update(ClusterObject object, UnaryOperator<TenantControlPlane> change) {
        TenantControlPlane stored = new TenantResource(object).desiredSpec();
        TenantControlPlane changed = change.apply(stored);
        TenantControlPlane desired = UpdatedSpec.adjust(stored, changed);
        if (!desired.equals(stored)) {
            check(object, stored, desired);
        }
        // The operator adjusts the values that it keeps outside the spec, so only those in the spec are adjusted here.
        TenantControlPlane written =
                AssignedFields.text(object).isPresent() || !new TenantResource(object).isWhole() ? changed : desired;
        return UserMetadata.write(object, written).with(patch(object.object(SPEC), tree(stored), tree(written)), SPEC);
    }

    private static void check(ClusterObject object, TenantControlPlane stored, TenantControlPlane desired) {
        TenantResource tenant = new TenantResource(object);
        Optional<TenantControlPlane> accepted = AcceptedSpecs.last(object).filter(any -> tenant.isBootstrapped());
        TenantControlPlane resolved = ClusterDefaults.resolve(desired, accepted.or(() -> Optional.of(stored)));
        new SubmittedSpec(desired, resolved, () -> accepted)
                .check(
                        ClusterRules.ALL,
                        () -> accepted.stream()
                                .map(spec ->
                                        new AcceptedSpec(spec, tenant.record().renderRevision()))
                                .toList());
        String location = DataLocation.of(object).store();
        if (accepted.isPresent()) {
            MoveRules.requireLocation(resolved, location, DataLocation.isTracked(object));
        }
        // The accepted spec may name a version that never ran, and going back from that version is allowed.
        accepted.map(spec -> RunningVersion.of(tenant)
                        .map(spec::withKubernetesVersion)
                        .orElse(spec))
                .map(spec -> desired.kubernetesVersion().equals(stored.kubernetesVersion())
                        ? spec.withKubernetesVersion(desired.kubernetesVersion())
                        : spec)
                // While a change is pending, only the operator knows whether the volumes have reached the accepted
                // size.
                .map(spec -> new StatusView(object).isFalse(Condition.RECONCILED)
                        ? ExistingVolumes.withSize(spec, Optional.empty())
                        : spec)
                .ifPresent(spec -> SpecValidator.checkChange(spec, Stores.at(resolved, location)));
    }

    private static Map<?, ?> tree(TenantControlPlane spec) {
        return group(TenantSchema.TENANT.write(spec).get(SPEC));
    }

    /** Applies the difference between {@code before} and {@code after} to the fields that the author wrote. */
    private static Map<Object, Object> patch(Map<?, ?> written, Map<?, ?> before, Map<?, ?> after) {
        Map<Object, Object> patched = new LinkedHashMap<>(written);
        patched.keySet().removeIf(field -> before.containsKey(field) && !after.containsKey(field));
        after.forEach((field, value) -> {
            if (!value.equals(before.get(field))) {
                patched.put(
                        field,
                        value instanceof Map<?, ?> inner
                                ? patch(group(written.get(field)), group(before.get(field)), inner)
                                : value);
            }
        });
        return patched;
    }

    private static Map<?, ?> group(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }
}
