package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.Platform.NAME;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.testbed.fake.ServingCertificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The calls of the Java API. Each method starts one in a process, and returns its details. */
record Calls(Platform platform, Model model, SnapshotFiles snapshots) {
    private static final Pattern CLIENT = Pattern.compile("client-certificate-data: \"(.*)\"");
    private static final Map<String, Function<HostedControlPlanes, Object>> QUERIES = new TreeMap<>(Map.of(
            "plan", hcp -> hcp.plan(NAME),
            "planMaintenance", hcp -> hcp.planMaintenance(NAME),
            "list", HostedControlPlanes::list,
            "dataStores", HostedControlPlanes::dataStores,
            "certificateExpiries", HostedControlPlanes::certificateExpiries,
            "certificates", hcp -> hcp.get(NAME).map(ControlPlane::certificates),
            "lastOperation", hcp -> hcp.get(NAME).flatMap(ControlPlane::lastOperation)));

    private static String call(SimulatedProcess process, Consumer<HostedControlPlanes> call) {
        process.call(call);
        return "";
    }

    String apply(SimulatedProcess process, Random choice) {
        return apply(process, choice, platform.change(choice));
    }

    String changeFeature(SimulatedProcess process, Random choice) {
        return apply(process, choice, platform.changeFeature(choice));
    }

    private String apply(SimulatedProcess process, Random choice, String change) {
        TenantControlPlane tenant = platform.tenant();
        return call(process, choice.nextBoolean() ? hcp -> hcp.apply(tenant) : hcp -> hcp.apply(hcp.plan(tenant)))
                + change;
    }

    String create(SimulatedProcess process) {
        TenantControlPlane tenant = platform.tenant();
        return call(process, hcp -> hcp.create(tenant));
    }

    String reconcile(SimulatedProcess process) {
        return call(process, hcp -> hcp.reconcile(NAME));
    }

    String cancel(SimulatedProcess process) {
        return call(
                process, hcp -> hcp.get(NAME).flatMap(ControlPlane::operation).ifPresent(Operation::cancel));
    }

    String delete(SimulatedProcess process) {
        return call(process, hcp -> hcp.delete(NAME));
    }

    String deleteByPlan(SimulatedProcess process) {
        return call(process, hcp -> hcp.delete(hcp.planDelete(NAME)));
    }

    String snapshot(SimulatedProcess process) {
        return call(process, hcp -> hcp.get(NAME).ifPresent(snapshots::take));
    }

    String restore(SimulatedProcess process, Random choice) {
        return History.any(snapshots.all(), choice)
                .map(snapshot -> restore(process, snapshot))
                .orElse(Actions.NOTHING);
    }

    String restore(SimulatedProcess process, SnapshotFiles.Content snapshot) {
        model.restoreRequested();
        return call(process, hcp -> hcp.restore(NAME, SnapshotFile.of(snapshot.file(), SnapshotFiles.KEY.identity())))
                + "of " + snapshot.head().takenAt();
    }

    String read(SimulatedProcess process) {
        return call(
                process,
                hcp -> hcp.get(NAME).ifPresent(tenant -> {
                    var _ = tenant.status();
                    CLIENT.matcher(tenant.kubeconfig(k -> k.user("jane")))
                            .results()
                            .forEach(found -> model.requireValid(ServingCertificate.parse(found.group(1))));
                    tenant.revokeJoinToken(tenant.joinToken(Duration.ofHours(1)).id());
                }));
    }

    String inspect(SimulatedProcess process, Random choice) {
        var query = History.oneOf(List.copyOf(QUERIES.entrySet()), choice);
        return call(process, hcp -> {
                    var _ = query.getValue().apply(hcp);
                })
                + query.getKey();
    }

    String changeDataStore(SimulatedProcess process, Random choice) {
        return choice.nextBoolean()
                ? call(process, hcp -> hcp.apply(platform.store(Platform.STORE))) + "apply"
                : call(process, hcp -> hcp.deleteDataStore(Platform.STORE)) + "delete";
    }

    String rotate(SimulatedProcess process, Random choice) {
        Rotation rotation = Rotation.builder().revoke(choice.nextBoolean()).build();
        Rotation brief =
                rotation.revoke() ? rotation : rotation.withOverlap(Duration.ofSeconds(choice.nextInt(2) * 60L));
        return call(process, hcp -> hcp.rotations().start(NAME, brief))
                + (rotation.revoke() ? "revoking" : "with an overlap");
    }

    String controlRotation(SimulatedProcess process, Random choice) {
        TenantRotation.Action action = History.oneOf(List.of(TenantRotation.Action.values()), choice);
        return call(process, hcp -> {
                    switch (action) {
                        case PAUSE -> hcp.rotations().pause(NAME);
                        case RESUME -> hcp.rotations().resume(NAME);
                        case TAKE_BACK -> hcp.rotations().takeBack(NAME);
                        case WITHDRAW_NOW -> hcp.rotations().withdrawNow(NAME);
                    }
                })
                + action;
    }

    String upgrade(SimulatedProcess process, Random choice) {
        Upgrade upgrade = platform.upgrade(choice);
        return call(process, hcp -> hcp.upgrades().start(NAME, upgrade)) + upgrade.version();
    }

    String adoption(SimulatedProcess process, Random choice) {
        if (!model.hasKamaji()) {
            return Actions.NOTHING;
        }
        return switch (choice.nextInt(3)) {
            case 0 -> adopt(process);
            case 1 -> confirm(process);
            default -> handBack(process);
        };
    }

    String adopt(SimulatedProcess process) {
        return call(process, hcp -> hcp.adoptions().start(platform.ofKamaji())) + "adopt";
    }

    String handBack(SimulatedProcess process) {
        return call(process, hcp -> hcp.adoptions().handBack(NAME)) + "hand back";
    }

    String confirm(SimulatedProcess process) {
        return call(process, hcp -> hcp.adoptions().confirm(NAME)) + "confirm the adoption";
    }

    /** Rotates the encryption keys, after ending a rotation that is in the way. */
    String reEncrypt(SimulatedProcess process) {
        return call(process, hcp -> {
                    if (hcp.rotations()
                            .status(NAME)
                            .filter(last -> last.stage() != RotationStage.DONE)
                            .isPresent()) {
                        hcp.rotations().withdrawNow(NAME);
                    } else {
                        hcp.rotations()
                                .start(
                                        NAME,
                                        Rotation.builder()
                                                .addKey(RotatedKey.ENCRYPTION_KEYS)
                                                .build());
                    }
                })
                + "re-encrypt";
    }

    String rotateAgain(SimulatedProcess process) {
        Rotation rotation = Rotation.builder().overlap(Duration.ZERO).build();
        return call(process, hcp -> hcp.rotations().start(NAME, rotation)) + "start the rotation again";
    }

    String resumeRotation(SimulatedProcess process) {
        return call(process, hcp -> hcp.rotations().resume(NAME)) + "resume the rotation";
    }
}
