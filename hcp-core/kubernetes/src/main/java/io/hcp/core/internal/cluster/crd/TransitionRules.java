package io.hcp.core.internal.cluster.crd;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;

import io.hcp.api.Condition;
import io.hcp.core.internal.spec.codec.ImmutableField;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.rules.ChangeRules;
import io.hcp.core.internal.spec.rules.MoveRules;

/** The subset of {@link ChangeRules} that the API server can check, as CEL transition rules. */
final class TransitionRules {
    private static final String REMEDY = ": the field is immutable; to use another value, create a new tenant";

    private TransitionRules() {}

    /** Returns a copy of the schema with rules that reject forbidden changes. */
    static Schema add(Schema tenant) {
        Schema limited = volumeSize(move(downgrade(tenant))).at("spec", TransitionRules::minor);
        for (ImmutableField<?> field : TenantSchema.TENANT.immutableFields()) {
            if (!field.path().equals(MoveRules.NAME)) {
                limited = keep(limited, field.path(), field.equality(), field.evenIfUnset(), REMEDY);
            }
        }
        return keep(
                limited, ChangeRules.MEMBERS, "self >= oldSelf", false, ": etcd members can be added, but not removed");
    }

    private static Schema keep(Schema tenant, String path, String rule, boolean evenIfUnset, String remedy) {
        String field = path.substring("spec.".length());
        String value = ".?" + field.replace(".", ".?") + ".hasValue()";
        String presence = (evenIfUnset ? "oldSelf%1$s == self%1$s" : "!oldSelf%1$s || self%1$s").formatted(value);
        // A tenant that has moved to a shared datastore drops the settings of its etcd.
        String unless = field.startsWith("dataStore.etcd.") ? " || " + hasLeftEtcd("self") : "";
        return tenant.at(path, schema -> schema.rule(rule, "keep the current value" + remedy))
                .at("spec", spec -> spec.rule(presence + unless, "leave " + field + " unchanged" + remedy));
    }

    private static String hasLeftEtcd(String spec) {
        return "(%1$s.?dataStore.?name.hasValue() && %1$s.?dataStore.?moveFrom.orValue('') != '%2$s')"
                .formatted(spec, DEDICATED_ETCD);
    }

    /**
     * Adds the rule that the volume size is neither lowered nor removed. It does not apply while the spec is not
     * reconciled, so that a size which the volumes cannot reach can be set back. The library then decides.
     */
    private static Schema volumeSize(Schema tenant) {
        String isSet = ".?" + ChangeRules.VOLUME_SIZE.replace(".", ".?") + ".hasValue()";
        return tenant.rule(
                ("!oldSelf%1$s || (self%1$s ? quantity(string(self.%2$s)).compareTo(quantity(string(oldSelf.%2$s))) >= 0 : %3$s)"
                                + " || (oldSelf.?status.?conditions.hasValue()"
                                + " && oldSelf.status.conditions.exists(c, c.type == '%4$s' && c.status == 'False'))")
                        .formatted(isSet, ChangeRules.VOLUME_SIZE, hasLeftEtcd("self.spec"), Condition.RECONCILED),
                "keep or raise dataStore.etcd.storage.size: volumes can grow, but not shrink");
    }

    /**
     * Adds the rule that the spec always names the datastore that has the data. Until the status names that datastore,
     * no move has begun. A tenant whose first spec was refused has no data, so the library alone decides about it.
     */
    private static Schema move(Schema tenant) {
        String name = ".spec.?dataStore.?name.orValue('" + DEDICATED_ETCD + "')";
        String source = ".spec.?dataStore.?moveFrom";
        String location = "oldSelf.?status.?dataStore.orValue(oldSelf%s.orValue(oldSelf%s))".formatted(source, name);
        // "a in [b]" stands for "a == b", whose cost the API server cannot estimate for two results of orValue.
        return tenant.rule(
                ("(self%1$s in [oldSelf%1$s] && self%2$s.orValue('') in [oldSelf%2$s.orValue('')]) || self%2$s.orValue('') in [%3$s]"
                                + " || (self%1$s in [%3$s] && (!self%2$s.hasValue() || oldSelf.?status.?dataStore.hasValue()))"
                                + " || (oldSelf.?status.?phase.orValue('') == 'Blocked' && !has(oldSelf.status.record) && !has(oldSelf.status.endpoint))")
                        .formatted(name, source, location),
                "dataStore.name is immutable unless dataStore.moveFrom names the datastore that has the tenant's data, or DedicatedEtcd; remove moveFrom only after the move");
    }

    private static Schema minor(Schema spec) {
        String version = ".kubernetes.version";
        return spec.rule(
                ("!has(self.kubernetes) || !has(oldSelf.kubernetes) || int(%1$s[0]) < int(%2$s[0]) || (int(%1$s[0]) == int(%2$s[0])"
                                + " && (int(%1$s[1]) <= int(%2$s[1]) + 1 || self.?lifecycle.?allowMultiMinorUpgrade.orValue(false)))")
                        .formatted(parts("self" + version), parts("oldSelf" + version)),
                "upgrade by one minor version at a time, or set lifecycle.allowMultiMinorUpgrade");
    }

    /**
     * Adds a rule that forbids lowering the Kubernetes version. One exception is allowed: going back to the version of
     * the API server that was started last, which {@code status.record} holds. This is safe, because no newer version
     * has written to the datastore.
     */
    private static Schema downgrade(Schema tenant) {
        String version = ".spec.kubernetes.version";
        return tenant.rule(
                "!has(self.spec.kubernetes) || !has(oldSelf.spec.kubernetes) || "
                        + number(parts("self" + version)) + " >= " + number(parts("oldSelf" + version))
                        + " || (has(self.status) && has(self.status.record) && self.status.record.contains("
                        + "'\"servedVersion\": \"' + self" + version + ".replace('v', '') + '\"'))",
                "use the current version or a newer one: stored objects cannot be downgraded");
    }

    private static String parts(String version) {
        return version + ".replace('v', '').split('.')";
    }

    private static String number(String parts) {
        return "int(%1$s[0]) * 1000000 + int(%1$s[1]) * 1000 + int(%1$s[2])".formatted(parts);
    }
}
