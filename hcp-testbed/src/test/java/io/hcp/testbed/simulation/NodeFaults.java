package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderMachines;
import io.hcp.testbed.fake.UnderWorld;
import java.util.ArrayList;
import java.util.List;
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

    private int added;
    private int checked;

    NodeFaults(UnderWorld world, Trace trace, History history) {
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
        everSilent.add(node);
        switch (choice.nextInt(5)) {
            case 0 -> {
                process.cutOffFrom(node);
                return "a process no longer reaches " + node;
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
                return both + " are lost together";
            }
            case 2 -> {
                if (lost.isEmpty() && model.readyMembers() == 3) {
                    model.claimDeleted();
                    retire(node);
                    return node + " is lost and deleted, and another node is added";
                }
                return Actions.NOTHING;
            }
            default -> {
                lose(node);
                return node + " is lost";
            }
        }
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

    void heal() {
        lost.forEach(world.machines()::start);
        lost.clear();
        lostTogether.clear();
    }

    private Stream<PodView> pods() {
        return new Administrator(world).all(Kind.POD).stream().map(PodView::new);
    }

    void check() {
        List<UnderMachines.StatusWrite> writes =
                nodes.isEmpty() ? List.of() : world.machines().statusWrites();
        writes.subList(checked, writes.size()).stream()
                .filter(write -> !new PodView(write.pod()).isReady())
                .forEach(this::check);
        checked = writes.size();
    }

    private void check(UnderMachines.StatusWrite write) {
        trace.occurred("replica withdrawn");
        PodView pod = new PodView(write.pod());
        String node = pod.node().orElseThrow();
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
