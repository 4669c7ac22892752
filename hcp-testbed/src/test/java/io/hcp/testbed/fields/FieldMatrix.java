package io.hcp.testbed.fields;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.BlueprintInput;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.process.ProcessSteps;
import io.hcp.core.internal.machine.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.machine.provisioning.ProvisioningSteps;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.rules.LocalRules;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.worker.Addons;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.LeafDefinition;
import io.hcp.testbed.fake.FakeMachine;
import io.hcp.testbed.fake.FakeWorld;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Draws up the matrix of fields from what the planner says of a running tenant. */
final class FieldMatrix {
    private static final String HEADER = """
            # Effects of changes

            What changing each field of a `TenantControlPlane` does to a running tenant. `metadata.name` cannot be changed: another name is another tenant.

            | Column | Value | Meaning |
            |---|---|---|
            | Effect (local backend) | live | no component restarts, and the API stays available |
            | | restart | the named components restart, clients before servers |
            | | never | the field is immutable, because nodes, certificates or data depend on it (code `Immutable`) |
            | | not here | the local backend does not support the field (code `NotSupportedByBackend`) |
            | API gap (local backend) | a duration | the predicted maximum unavailability for a new tenant. Later plans use the tenant's own measured times plus 50 % |
            | Roll (Kubernetes backend) | replicas | the pods of the control plane are replaced one at a time, each new one first |
            | | members | the members of etcd are replaced one at a time; a single member makes the API unavailable meanwhile |
            | | blocked | the present state does not allow the change, and the plan says why |

            Add-ons need a `networkProfile.address` that nodes reach. `FieldMatrixTest` generates this page from the planner with `-Dhcp.goldens=write`, and fails if a field is missing.

            | Field | Sample | Effect | What is done | API gap | Roll |
            |---|---|---|---|---|---|
            """;

    private static final Set<String> ALWAYS = Set.of("provide programs", "record description", "await readiness");
    private static final int MAX_SHOWN = 40;

    private static final PodRolls ROLLS = new PodRolls();
    private static final TenantControlPlane BASE =
            SpecDefaults.resolve(FieldSamples.base("acme").withTenantId("t234bcdfghjkmnpq"), Optional.empty());
    private static final TenantRecord RECORD = TenantRecord.of(BASE, new Ports(20_001, 20_002, 20_003, 20_004, 20_005))
            .asServed()
            .asBootstrapped();

    private FieldMatrix() {}

    /** One field. */
    record Row(String field, String sample, String effect, String done, String gap, String roll) {
        @Override
        public String toString() {
            return "| `" + field + "` | " + sample + " | " + effect + " | " + done + " | " + gap + " | " + roll
                    + " |\n";
        }
    }

    static String document(List<Row> rows) {
        return rows.stream().map(Row::toString).collect(Collectors.joining("", HEADER, ""));
    }

    static Row row(FieldSample sample) {
        TenantControlPlane desired = SpecDefaults.resolve(sample.change().apply(BASE), Optional.of(BASE));
        SpecValidator.check(desired);
        String shown = shown(sample.path(), desired);
        String roll = ROLLS.of(sample);
        try {
            SpecValidator.check(desired, LocalRules.ALL);
            SpecValidator.checkChange(RECORD.servedSpec(), desired);
        } catch (InvalidSpecException e) {
            return new Row(sample.path(), shown, refusal(sample, e.problems()), "", "", roll);
        }
        Plan plan = plan(desired);
        String done = plan.steps().stream()
                .map(PlanStep::id)
                .filter(id -> !ALWAYS.contains(id) && !id.startsWith("stop ") && !id.startsWith("start "))
                .collect(Collectors.joining(", "));
        if (plan.touches().isEmpty()) {
            return new Row(sample.path(), shown, "live", done.isEmpty() ? "recorded" : done, "none", roll);
        }
        String components = plan.touches().stream().map(Component::toString).collect(Collectors.joining(", "));
        return new Row(
                sample.path(),
                shown,
                "restart",
                (done.isEmpty() ? "" : done + "; ") + components,
                plan.apiGap().isZero() ? "none" : plan.apiGap().toSeconds() + " s",
                roll);
    }

    /** In which of the two expected ways a backend refuses a change. */
    static String refusal(FieldSample sample, List<Problem> problems) {
        boolean immutable = problems.stream().allMatch(problem -> problem.code().equals("Immutable"));
        boolean elsewhere = problems.stream().allMatch(problem -> problem.code().equals("NotSupportedByBackend"));
        if (immutable == elsewhere) {
            throw new AssertionError(sample + " is refused for another reason: " + problems);
        }
        return immutable ? "never" : "not here";
    }

    /** The value before and after; empty if the field did not change. */
    private static String shown(String path, TenantControlPlane desired) {
        SortedMap<String, String> before = Documents.values(BASE);
        SortedMap<String, String> after = Documents.values(desired);
        SortedMap<String, String> all = new TreeMap<>(before);
        all.putAll(after);
        if (all.keySet().stream().anyMatch(concrete -> isPart(concrete, path))) {
            return before.keySet().stream().anyMatch(concrete -> isPart(concrete, path)) ? "" : "unset → set";
        }
        return all.keySet().stream()
                .filter(concrete -> concrete.replaceAll("\\[[^\\]]*\\]", "[]").equals(path))
                .filter(concrete ->
                        !Optional.ofNullable(before.get(concrete)).equals(Optional.ofNullable(after.get(concrete))))
                .map(concrete -> key(concrete) + shown(before.get(concrete)) + " → " + shown(after.get(concrete)))
                .collect(Collectors.joining(", "));
    }

    /** A type of Kubernetes, such as a container, counts as one field. */
    private static boolean isPart(String concrete, String path) {
        return concrete.startsWith(path + ".") || concrete.startsWith(path + "[");
    }

    /** Which entry of a map it is. */
    private static String key(String concrete) {
        return concrete.endsWith("]") ? "`" + concrete.substring(concrete.lastIndexOf('[')) + "` " : "";
    }

    private static String shown(@Nullable String value) {
        if (value == null) {
            return "unset";
        }
        String line = value.lines().findFirst().orElse("").replace("|", "\\|");
        boolean whole = line.length() <= MAX_SHOWN && line.equals(value);
        return "`" + (whole ? line : line.substring(0, Math.min(line.length(), MAX_SHOWN)) + "...") + "`";
    }

    private static Plan plan(TenantControlPlane desired) {
        try (FakeMachine machine = new FakeWorld().machine()) {
            TenantGateways gateways = machine.tenant(desired.name());
            RecordEditor records = new RecordEditor(desired.name(), machine.name(), gateways.records());
            return new ProvisioningPlanner(
                            new ProvisioningSteps(machine, gateways, records, Time.system()),
                            new ProcessSteps(machine, gateways, records, Time.system()),
                            desired,
                            blueprint(TenantRecord.planned(desired, Optional.of(RECORD))),
                            observed(desired))
                    .plan(PlanKind.APPLY, Instant.EPOCH)
                    .plan();
        }
    }

    private static Blueprint blueprint(TenantRecord record) {
        return Blueprint.of(new BlueprintInput(
                record.spec(),
                ReleaseCatalog.bundled().find(record.spec().kubernetesVersion()).orElseThrow(),
                record.ports(),
                record.encryption(),
                new TenantLayout(Path.of("/data/tenants/acme")),
                record.renderRevision()));
    }

    private static ObservedMachineTenant observed(TenantControlPlane desired) {
        Map<Component, List<String>> running = new EnumMap<>(Component.class);
        blueprint(RECORD)
                .components()
                .forEach((component, rendered) -> running.put(component, List.of(rendered.digest())));
        return new ObservedMachineTenant(
                Optional.of(RECORD),
                true,
                outdated(desired),
                List.of(),
                true,
                running,
                1L << 40,
                false,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Addons.anyEnabled(desired),
                Optional.empty());
    }

    private static List<String> outdated(TenantControlPlane desired) {
        List<LeafDefinition> issued = CertificateConfig.definitions(BASE);
        return CertificateConfig.definitions(desired).stream()
                .filter(leaf -> issued.stream().noneMatch(present -> fits(present, leaf)))
                .map(LeafDefinition::path)
                .toList();
    }

    /** How long a certificate is valid does not count: it is issued again when it has to be anyway. */
    private static boolean fits(LeafDefinition present, LeafDefinition desired) {
        CertificateTemplate template = desired.template();
        return present.path().equals(desired.path())
                && present.algorithm() == desired.algorithm()
                && present.template().commonName().equals(template.commonName())
                && present.template().dnsNames().equals(template.dnsNames())
                && present.template().ipAddresses().equals(template.ipAddresses());
    }
}
