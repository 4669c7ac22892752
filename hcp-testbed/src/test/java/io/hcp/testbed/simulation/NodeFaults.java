package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderMachines;
import io.hcp.testbed.fake.UnderWorld;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Loses nodes, cuts processes off from them, and checks the safety rules of each failover. */
final class NodeFaults {

    private final UnderWorld world;
    private final Trace trace;
    private final List<String> nodes = new ArrayList<>();
    private final Set<String> lost = new TreeSet<>();

    /** The nodes that went silent together while each had a ready replica. No failover may touch them. */
    private final Set<String> lostTogether = new TreeSet<>();

    /** The nodes that were silent for some process at some time. */
    private final Set<String> everSilent = new TreeSet<>();

    /** The processes that must not fail over, with the reason. They were impaired before any node went silent. */
    private final Map<SimulatedProcess, String> impaired = new LinkedHashMap<>();

    /** The labels of each pod when it was first seen, by uid. */
    private final Map<String, Map<String, Object>> labels = new HashMap<>();

    private final List<SimulatedProcess> processes;
    private boolean withoutOperator;
    private int added;
    private int checked;

    NodeFaults(UnderWorld world, Trace trace, History history, List<SimulatedProcess> processes) {
        this.processes = processes;
        this.world = world;
        this.trace = trace;
        while (history.has(History.Action.NODE_FAULT) && nodes.size() < 4) {
            add();
        }
    }

    private void add() {
        nodes.add("node-" + ++added);
        world.machines().start("node-" + added);
    }

    String inject(Random choice, SimulatedProcess process, Model model) {
        String node = History.oneOf(nodes, choice);
        if (!lost.isEmpty() && choice.nextBoolean()) {
            heal();
            return "all nodes return";
        }
        if (everSilent.isEmpty() && choice.nextBoolean()) {
            return impair(choice, process, node);
        }
        everSilent.add(node);
        return switch (choice.nextInt(5)) {
            case 0 -> {
                if (impaired.containsKey(process)) {
                    yield Actions.NOTHING;
                }
                process.cutOffFrom(node);
                yield "a process no longer reaches " + node;
            }
            case 1 -> {
                List<String> both = pods().filter(pod -> pod.isReplica() && pod.isReady())
                        .flatMap(pod -> pod.node().stream())
                        .distinct()
                        .limit(2)
                        .toList();
                if (both.size() == 2 && everSilent.size() == 1 && lost.isEmpty()) {
                    lostTogether.addAll(both);
                }
                both.forEach(this::lose);
                yield both + " are lost together";
            }
            case 2 -> {
                if (lost.isEmpty() && model.readyMembers() == 3) {
                    model.claimDeleted();
                    retire(node);
                    yield node + " is lost and deleted, and another node is added";
                }
                yield Actions.NOTHING;
            }
            default -> {
                lose(node);
                yield node + " is lost";
            }
        };
    }

    private String impair(Random choice, SimulatedProcess process, String node) {
        return switch (choice.nextInt(3)) {
            case 0 -> {
                process.isolateOn(node);
                impaired.put(process, "is cut off");
                everSilent.addAll(nodes);
                yield occurred("operator cut off") + " on " + node;
            }
            case 1 -> {
                process.overload();
                impaired.put(process, "is overloaded");
                lose(node);
                yield occurred("operator overloaded") + ", and " + node + " is lost";
            }
            default -> {
                processes.forEach(SimulatedProcess::kill);
                withoutOperator = true;
                lose(node);
                yield occurred("operator absent") + ", and " + node + " is lost";
            }
        };
    }

    private String occurred(String event) {
        trace.occurred(event);
        return event;
    }

    /** Whether dead processes must not be restarted. That lasts until the nodes return. */
    boolean isWithoutOperator() {
        return withoutOperator;
    }

    private void lose(String node) {
        lost.add(node);
        everSilent.add(node);
        world.machines().lose(node);
    }

    private void retire(String node) {
        world.machines().lose(node);
        world.destroy("Node " + node);
        nodes.remove(node);
        add();
    }

    /** Brings the nodes back. No process runs meanwhile, so their replicas must return without an operator. */
    void heal() {
        lost.forEach(world.machines()::start);
        pods().filter(pod -> pod.isActive() && pod.node().filter(lost::contains).isPresent())
                .forEach(pod -> Violation.require(
                        pod.object().objects("status", "conditions").stream()
                                .noneMatch(condition -> "NodeSilent".equals(condition.get("reason"))),
                        "a replica stays withdrawn although its node is back",
                        pod::name));
        withoutOperator = false;
        lost.clear();
        lostTogether.clear();
    }

    void forgetImpairments() {
        impaired.clear();
    }

    private Stream<PodView> pods() {
        return new Administrator(world).all(Kind.POD).stream().map(PodView::new);
    }

    void check() {
        if (everSilent.isEmpty() && world.machines().statusWrites().isEmpty()) {
            return;
        }
        pods().forEach(this::requireSameLabels);
        List<UnderMachines.StatusWrite> writes = world.machines().statusWrites();
        writes.subList(checked, writes.size()).stream()
                .filter(write -> !new PodView(write.pod()).isReady())
                .forEach(this::check);
        checked = writes.size();
    }

    private void requireSameLabels(PodView pod) {
        Map<String, Object> now = pod.object().object("metadata", "labels");
        Violation.require(labels.computeIfAbsent(pod.uid(), any -> now).equals(now), "a pod was relabelled", pod::name);
    }

    private void check(UnderMachines.StatusWrite write) {
        trace.occurred("replica withdrawn");
        PodView pod = new PodView(write.pod());
        String node = pod.node().orElseThrow();
        impaired.forEach((process, reason) -> Violation.require(
                !process.wrote(write), "a replica was withdrawn by a process that " + reason, pod::name));
        Violation.require(
                pod.isReplica() && everSilent.contains(node), "a pod on a node that answers was withdrawn", pod::name);
        Violation.require(
                !lostTogether.contains(node), "a replica was withdrawn although several nodes went silent", pod::name);
        Violation.require(
                write.podsBefore().stream()
                        .map(PodView::new)
                        .anyMatch(other -> other.isReplica()
                                && other.isReady()
                                && other.tenant().equals(pod.tenant())
                                && !other.uid().equals(pod.uid())),
                "a tenant's last replica was withdrawn",
                pod::name);
    }
}
