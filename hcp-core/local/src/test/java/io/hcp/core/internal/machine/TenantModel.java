package io.hcp.core.internal.machine;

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
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.LeafDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** An in-memory model of a tenant: the state that the planner observes, and the effect of each step on it. */
final class TenantModel {
    static final Ports PORTS = new Ports(20_001, 20_002, 20_003, 20_004, 20_005);
    static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();

    /** A cache, because random cases need the same blueprints repeatedly and rendering takes most of the time. */
    private static final Map<BlueprintInput, Blueprint> BLUEPRINTS = new ConcurrentHashMap<>();

    Optional<TenantRecord> record = Optional.empty();
    boolean pki;
    Optional<TenantControlPlane> issuedFor = Optional.empty();
    List<String> outdatedCertificates = List.of();
    Optional<String> certifiedId = Optional.empty();
    List<String> damagedKeys = List.of();
    boolean datastore;
    Map<Component, List<String>> running = new EnumMap<>(Component.class);
    long usableBytes = 1L << 40;
    boolean addonsOutdated;
    Map<String, Duration> took = Map.of();
    Optional<Aside> aside = Optional.empty();

    /** The retained data of a deleted tenant. */
    record Aside(TenantRecord record, boolean pki, Optional<TenantControlPlane> issuedFor, boolean datastore) {}

    static TenantModel runningAsWanted() {
        return running(ACME);
    }

    static TenantModel running(TenantControlPlane tenant) {
        TenantModel model = new TenantModel();
        model.execute(tenant, model.steps(tenant));
        return model;
    }

    /**
     * Returns the state observed without a desired spec. It omits retained data, which is looked up by the desired
     * tenant id.
     */
    ObservedMachineTenant observed() {
        return observed(Optional.empty());
    }

    private ObservedMachineTenant observed(Optional<TenantControlPlane> desired) {
        if (record.isEmpty() && desired.isPresent() && aside.isPresent()) {
            return new ObservedMachineTenant(
                    Optional.of(aside.get().record.asKept()),
                    aside.get().pki,
                    List.of(),
                    damagedKeys,
                    aside.get().datastore,
                    running,
                    usableBytes,
                    true,
                    took);
        }
        List<String> outdated = new ArrayList<>(outdatedCertificates);
        desired.filter(spec -> pki).ifPresent(spec -> outdated.addAll(unfit(spec)));
        return seen(outdated, false);
    }

    private ObservedMachineTenant seen(List<String> outdated, boolean retained) {
        return new ObservedMachineTenant(
                record,
                pki,
                outdated,
                damagedKeys,
                datastore,
                running,
                usableBytes,
                retained,
                took,
                Optional.empty(),
                Optional.empty(),
                addonsOutdated,
                certifiedId);
    }

    /** Returns the paths of the certificates that do not match the spec. */
    private List<String> unfit(TenantControlPlane spec) {
        List<LeafDefinition> issued =
                issuedFor.map(CertificateConfig::definitions).orElse(List.of());
        return CertificateConfig.definitions(spec).stream()
                .filter(desired -> issued.stream().noneMatch(leaf -> fits(leaf, desired)))
                .map(LeafDefinition::path)
                .toList();
    }

    private static boolean fits(LeafDefinition issued, LeafDefinition desired) {
        return issued.path().equals(desired.path())
                && issued.algorithm() == desired.algorithm()
                && issued.template().commonName().equals(desired.template().commonName())
                && issued.template().dnsNames().equals(desired.template().dnsNames())
                && issued.template().ipAddresses().equals(desired.template().ipAddresses());
    }

    Blueprint blueprint(TenantControlPlane desired) {
        TenantRecord planned = TenantRecord.planned(desired, record.or(() -> aside.map(Aside::record)));
        return BLUEPRINTS.computeIfAbsent(
                new BlueprintInput(
                        desired,
                        ReleaseCatalog.bundled()
                                .find(desired.kubernetesVersion())
                                .orElseThrow(),
                        planned.ports(),
                        planned.encryption(),
                        new TenantLayout(Path.of("/data/tenants/acme")),
                        planned.renderRevision()),
                Blueprint::of);
    }

    Plan plan(PlanKind kind, TenantControlPlane desired) {
        return Planners.apply(kind, desired, blueprint(desired), observed(Optional.of(desired)));
    }

    Plan plan(TenantControlPlane desired) {
        return plan(PlanKind.APPLY, desired);
    }

    List<PlanStep> steps(TenantControlPlane desired) {
        return plan(desired).steps();
    }

    Plan planDelete() {
        return Planners.delete(record.map(TenantRecord::spec).orElse(ACME), seen(List.of(), aside.isPresent()));
    }

    void execute(TenantControlPlane desired, List<PlanStep> steps) {
        steps.forEach(step -> execute(desired, step));
    }

    /** Executes a plan up to and including step {@code last}, to simulate a crash. */
    void executeUntil(TenantControlPlane desired, List<PlanStep> steps, String last) {
        List<String> ids = steps.stream().map(PlanStep::id).toList();
        execute(desired, steps.subList(0, ids.indexOf(last) + 1));
    }

    private void execute(TenantControlPlane desired, PlanStep step) {
        String kind = step.component()
                .map(component -> step.id().replace(" " + component.binaryName(), ""))
                .orElse(step.id());
        switch (kind) {
            case "provide programs", "await readiness", "take last snapshot" -> {}
            case "record description" -> record(desired);
            case "create certificates" -> issue(pki ? issuedFor : Optional.of(desired));
            case "create encryption key" -> record = Optional.of(TenantRecord.planned(desired, record));
            case "reissue certificates" -> issue(Optional.of(desired));
            case "stop" -> running.remove(step.component().orElseThrow());
            case "start" -> start(desired, step.component().orElseThrow());
            case "write add-ons" -> addonsOutdated = false;
            case "bind first roles" -> record = Optional.of(record.orElseThrow().asBootstrapped());
            case "mark deletion" -> record = Optional.of(record.orElseThrow().asDeleting());
            case "remove data" -> remove();
            case "retain data" -> {
                aside = record.map(known -> new Aside(known, pki, issuedFor, datastore));
                remove();
            }
            case "bring back data" -> bringBack(aside.orElseThrow());
            default ->
                throw new IllegalArgumentException(step.id() + " is no step of a tenant with an etcd of its own");
        }
    }

    private void issue(Optional<TenantControlPlane> spec) {
        issuedFor = spec;
        pki = true;
        outdatedCertificates = List.of();
    }

    private void remove() {
        record = Optional.empty();
        pki = false;
        issuedFor = Optional.empty();
        outdatedCertificates = List.of();
        datastore = false;
    }

    private void bringBack(Aside back) {
        record = Optional.of(back.record.asKept());
        pki = back.pki;
        issuedFor = back.issuedFor;
        datastore = back.datastore;
        aside = Optional.empty();
    }

    private void record(TenantControlPlane desired) {
        TenantRecord before = record.orElseGet(() -> TenantRecord.of(desired, PORTS));
        record = Optional.of(new TenantRecord(
                desired,
                before.ports().asDesired(desired),
                before.encryption(),
                before.renderRevision(),
                before.servedVersion(),
                before.bootstrapped(),
                before.published(),
                false));
    }

    private void start(TenantControlPlane desired, Component component) {
        List<String> processes = new ArrayList<>(running.getOrDefault(component, List.of()));
        processes.add(blueprint(desired).of(component).digest());
        running.put(component, processes);
        datastore |= component == Component.ETCD;
        if (component == Component.KUBE_APISERVER) {
            record = Optional.of(record.orElseThrow().asServed());
        }
    }
}
