package io.hcp.testbed.simulation;

import io.hcp.api.Condition;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Follows the remedies in the status of a tenant that does not become ready. */
record Remedies(UnderWorld world, Actions actions, Model model, SnapshotFiles snapshots) {
    private static final Pattern EMPTY_CLAIM = Pattern.compile("pvc/(data-[-a-z0-9]+)");
    private static final Pattern STRANDED_CLAIM = Pattern.compile("will not return[^)]*pvc/(data-[-a-z0-9]+)");
    private static final Pattern LAST_SNAPSHOT =
            Pattern.compile("(TenantSnapshot [-a-z0-9]+), the tenant's final snapshot.* delete the TenantSnapshot");
    private static final Pattern FAILED_OPERATION =
            Pattern.compile("((?:TenantOperation|TenantSnapshot) [-a-z0-9]+)(?:, which has failed| is not done)");
    private static final Pattern RECORD_SECRET = Pattern.compile("kubectl delete secret (acme\\.record-\\d+)");
    private static final Pattern SURVIVOR = Pattern.compile("hcp.io/recover-from(?:=|: )(data-[-a-z0-9]+)?");

    /** The messages of the conditions that are false. */
    static String problem(ClusterObject tenant) {
        return tenant.objects("status", "conditions").stream()
                .filter(condition -> "False".equals(condition.get("status")))
                .filter(condition ->
                        !Condition.HIGHLY_AVAILABLE.equals(condition.get("type"))) // may be false by choice
                .map(condition -> String.valueOf(condition.get("message")))
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    /** Returns which remedy was followed; empty if the status names none that applies. */
    Optional<String> follow(ClusterObject tenant, SimulatedProcess process) {
        Administrator administrator = new Administrator(world);
        String problem = problem(tenant);
        Matcher survivor = SURVIVOR.matcher(problem);
        if (problem.matches("(?s).*Secret.*from a (later )?backup.*")
                && actions.commands().backups().restoreLatest(problem)) {
            return Optional.of("restore Secrets");
        }
        // A creation has no precondition, so a suspended process can create this Secret after the tenant's deletion.
        Matcher leftover = RECORD_SECRET.matcher(problem);
        if (leftover.find() && !model.hasAuthorities() && model.hadSuspension()) {
            world.destroy(Kind.SECRET + " " + leftover.group(1));
            return Optional.of("delete the record of the deleted tenant");
        }
        if (problem.contains("restore the annotation from a backup")) {
            return actions.moves()
                    .correctLocation(tenant)
                    .or(() -> actions.commands().backups().lastRecord().map(record -> {
                        administrator.update(tenant.withAnnotation(TenantResource.RECORD_ANNOTATION, record));
                        return "restore the annotation";
                    }));
        }
        if (tenant.isDeleting()
                && problem.contains("deletionPolicy to")
                && model.hasKamaji()
                && !model.isBeingAdopted()) {
            String policy = problem.contains("deletionPolicy to Delete") ? "Delete" : "Retain";
            administrator.update(tenant.with(policy, "spec", "lifecycle", "deletionPolicy"));
            return Optional.of("policy " + policy + " for a tenant that never had data");
        }
        if (problem.matches("(?s).*cannot be retained without.*deletionPolicy to Delete.*")
                && model.isTooLateToRetain()) {
            administrator.update(tenant.with("Delete", "spec", "lifecycle", "deletionPolicy"));
            return Optional.of("finish the deletion");
        }
        if (problem.contains("kubectl annotate tcp acme " + UpgradeState.ANNOTATION + "-")) {
            administrator.update(tenant.withAnnotation(UpgradeState.ANNOTATION, null));
            return Optional.of("try the release again");
        }
        if (problem.contains("delete them if they are new") && !model.hasAuthorities() && !tenant.isDeleting()) {
            world.destroy(Model.TENANT);
            actions.managed().awaitDeletion();
            return Optional.of("delete the new tenant of a DataStore that is being deleted");
        }
        Matcher operation = FAILED_OPERATION.matcher(problem);
        if (operation.find()) {
            world.destroy(operation.group(1));
            return Optional.of("delete the failed request");
        }

        if (problem.contains("volume to a new claim")
                && model.readyMembers() == 0
                && !deletedClaimsWithData().isEmpty()) {
            administrator.rebindVolumes(deletedClaimsWithData());
            administrator.adoptVolumes(model.tenant().orElseThrow());
            return Optional.of("bind the volume to a new claim");
        }
        if (problem.contains("only register the claims") && model.hadOlderCopy() && hasQuorumOfClaims()) {
            administrator.adoptVolumes(tenant);
            return Optional.of("register the claims");
        }
        // An unfinished restore replaces all volumes, so the user completes it instead of recovering from one.
        Optional<String> intact =
                claimWithData().filter(any -> model.readyMembers() == 0 && !problem.contains("calling restore again"));
        if (survivor.find() && model.mayHaveLostData() && !tenant.isDeleting() && intact.isPresent()) {
            String claim = Optional.ofNullable(survivor.group(1))
                    .filter(named -> hasData(named) || !problem.contains("If its own volume is empty"))
                    .orElseGet(intact::get);
            administrator.update(tenant.with(claim, "metadata", "annotations", TenantResource.RECOVER_FROM));
            return Optional.of("recover from a member");
        }

        if (tenant.isDeleting() && problem.contains("deletionPolicy to Snapshot")) {
            administrator.update(tenant.with("Snapshot", "spec", "lifecycle", "deletionPolicy"));
            return Optional.of("leave a snapshot instead");
        }
        Matcher last = LAST_SNAPSHOT.matcher(problem);
        boolean cannotRetain =
                model.readyMembers() > 0 && !deletedClaimsWithData().isEmpty();
        if (last.find() && world.objects().containsKey(last.group(1)) && (cannotRetain || !model.mayHaveLostData())) {
            world.destroy(last.group(1));
            return Optional.of("delete the final snapshot to have it taken again");
        }
        if (tenant.isDeleting() && problem.contains("Retain") && model.mayHaveLostData()) {
            administrator.update(tenant.with("Retain", "spec", "lifecycle", "deletionPolicy"));
            return Optional.of("retain instead");
        }
        if (problem.contains("take a snapshot of the tenant")
                && !problem.contains("calling restore again")
                && model.mayHaveLostData()
                && latest().isEmpty()) {
            var _ = actions.calls().snapshot(process);
            return Optional.of("take a snapshot");
        }
        if (problem.contains("calling restore again")
                || (problem.matches("(?s).*(restore|or) the tenant from (it|a snapshot).*")
                        && model.mayHaveLostData())) {
            return snapshots.all().stream()
                    .filter(snapshot -> problem.contains(snapshot.head().id()))
                    .findFirst()
                    .or(this::latest)
                    .map(snapshot -> {
                        var _ = actions.calls().restore(process, snapshot);
                        return "restore a snapshot";
                    });
        }
        if (problem.contains("call adoptions().handBack")) {
            return Optional.of(actions.calls().handBack(process));
        }
        if (problem.contains("waits to be resumed")) {
            return Optional.of(actions.calls().resumeRotation(process));
        }
        if (problem.contains("start the rotation again") && Simulation.isReady(tenant)) {
            return Optional.of(actions.calls().rotateAgain(process));
        }
        if (problem.contains("rotate key EncryptionKeys") && Simulation.isReady(tenant)) {
            return Optional.of(actions.calls().reEncrypt(process));
        }
        Matcher empty = EMPTY_CLAIM.matcher(STRANDED_CLAIM.matcher(problem).replaceAll(""));
        if (empty.find() && !hasData(empty.group(1))) {
            administrator.deleteWithPod(empty.group(1));
            return Optional.of("delete an empty claim");
        }
        // The operator must replace a stranded member by itself, unless the claim of another one is being deleted.
        Matcher stranded = STRANDED_CLAIM.matcher(problem);
        if (stranded.find() && !deletedClaimsWithData().isEmpty()) {
            administrator.deleteWithPod(stranded.group(1));
            return Optional.of("replace a stranded member");
        }

        return Optional.empty();
    }

    /** Whether the status correctly reports that the data is lost, and no volume or snapshot has a copy. */
    boolean isBeyondRepair() {
        return model.mayHaveLostData()
                && model.tenant()
                        .filter(tenant -> problem(tenant).contains("from a snapshot"))
                        .isPresent()
                && claimWithData().isEmpty()
                && latest().isEmpty();
    }

    private List<ClusterObject> deletedClaimsWithData() {
        return claims().stream()
                .filter(claim -> claim.isDeleting() && world.hasData(claim))
                .toList();
    }

    private boolean hasQuorumOfClaims() {
        List<ClusterObject> claims = claims();
        return 2 * claims.stream().filter(world::hasData).count() > claims.size();
    }

    private boolean hasData(String claim) {
        return Optional.ofNullable(world.objects().get(Kind.VOLUME_CLAIM + " " + claim))
                .filter(world::hasData)
                .isPresent();
    }

    /** Returns a claim that has data and a node. An administrator would find it in the members' events and logs. */
    private Optional<String> claimWithData() {
        return claims().stream()
                .filter(world::hasData)
                .map(ClusterObject::name)
                .filter(claim -> !isStranded(claim))
                .findFirst();
    }

    private boolean isStranded(String claim) {
        return Optional.ofNullable(world.objects().get(Kind.POD + " " + claim.substring("data-".length())))
                .flatMap(pod -> new PodView(pod).whyUnschedulable())
                .isPresent();
    }

    /** Returns the latest snapshot of the current tenant. An earlier tenant of the same name has a different CA. */
    private Optional<SnapshotFiles.Content> latest() {
        Optional<String> authority = Optional.ofNullable(world.objects().get("Secret acme-ca"))
                .flatMap(secret -> secret.text("data", "tls.crt"))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
        return snapshots.all().stream()
                .filter(snapshot -> authority
                        .map(pem -> snapshot.head().secrets().containsValue(Octets.utf8(pem)))
                        .orElse(true))
                .reduce((older, newer) -> newer);
    }

    private List<ClusterObject> claims() {
        return new Administrator(world).etcdClaims();
    }
}
