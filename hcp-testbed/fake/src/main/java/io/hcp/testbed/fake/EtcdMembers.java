package io.hcp.testbed.fake;

import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The members of a {@link FakeEtcd}. Callers must synchronize on the {@code FakeEtcd}. */
final class EtcdMembers {
    private static final String PEER_PORT = ":2380";

    private final Map<Long, State> members = new LinkedHashMap<>();
    private final Set<String> founders;
    private final Set<Alarm> alarms = new LinkedHashSet<>();
    private String version = "3.6.16";
    private long quota = 2L << 30;
    private long lastId;
    private long leader;
    private int lostLeaders;
    private long term = 1;

    /** The state of one etcd member: whether it is running, and the size of its database file in bytes. */
    private record State(Member member, boolean runs, long size) {}

    /** Creates a running etcd member for each host name. */
    EtcdMembers(List<String> hosts) {
        this(Set.copyOf(hosts.stream().map(EtcdMembers::peerUrl).toList()));
        hosts.forEach(host -> run(URI.create("https://" + host + ":2379"), true));
        term = 1;
    }

    private EtcdMembers(Set<String> founders) {
        this.founders = founders;
        founders.stream().sorted().forEach(url -> {
            Member member = new Member(++lastId, "", Set.of(url), Set.of(), false);
            members.put(member.id(), new State(member, false, 0));
        });
    }

    /** Creates the initial members of a cluster, none of which has started. */
    static EtcdMembers founding(Set<String> peerUrls) {
        return new EtcdMembers(Set.copyOf(peerUrls));
    }

    static String peerUrl(String host) {
        return "https://" + host + PEER_PORT;
    }

    /**
     * Returns whether the member at {@code peerUrl} can still take part in bootstrapping this cluster. The member must
     * never have started, and {@code reported} must equal the peer URLs of the initial members.
     */
    boolean awaitsFounder(String peerUrl, Set<String> reported) {
        return founders.equals(reported)
                && find(peerUrl)
                        .filter(member -> member.id() <= founders.size())
                        .filter(member -> member.clientUrls().isEmpty())
                        .isPresent();
    }

    /**
     * Returns whether the member at {@code peerUrl} is one of the initial members and has started before. A member that
     * was added later with the same URL does not count; it is recognized by its higher ID.
     */
    boolean hasBootstrapped(String peerUrl) {
        return founders.contains(peerUrl)
                && find(peerUrl)
                        .filter(member -> member.id() <= founders.size())
                        .filter(member -> !member.clientUrls().isEmpty())
                        .isPresent();
    }

    boolean has(long id) {
        return members.containsKey(id);
    }

    Optional<Member> find(String peerUrl) {
        return list().stream()
                .filter(member -> member.peerUrls().contains(peerUrl))
                .findFirst();
    }

    Set<String> peerUrls() {
        return list().stream().flatMap(member -> member.peerUrls().stream()).collect(Collectors.toSet());
    }

    /** Removes all members except the member with this ID, as etcd's {@code --force-new-cluster} does. */
    void keepOnly(long id) {
        members.keySet().retainAll(Set.of(id));
        elect();
    }

    List<Member> list() {
        return members.values().stream().map(State::member).toList();
    }

    List<URI> endpoints() {
        return list().stream()
                .flatMap(member -> member.clientUrls().stream())
                .map(URI::create)
                .toList();
    }

    Set<Alarm> alarms() {
        return alarms;
    }

    void version(String next) {
        version = next;
    }

    void quota(long bytes) {
        quota = bytes;
    }

    void run(URI endpoint, boolean runs) {
        State state = at(endpoint).orElseThrow();
        Member old = state.member();
        String name = old.name().isEmpty() ? endpoint.getHost() : old.name();
        Member started = runs ? new Member(old.id(), name, old.peerUrls(), urls(old), old.learner()) : old;
        members.put(old.id(), new State(started, runs, state.size()));
        elect();
    }

    void listenAt(URI endpoint) {
        members.replaceAll((id, state) -> {
            Member old = state.member();
            Set<String> url = Set.of(endpoint.toString());
            return new State(new Member(id, old.name(), old.peerUrls(), url, false), state.runs(), state.size());
        });
    }

    private Optional<State> at(URI endpoint) {
        // A learner has no client URL until its first start, so the URL is derived from its peer URL.
        return members.values().stream()
                .filter(state -> urls(state.member()).contains(endpoint.toString()))
                .findFirst();
    }

    private static Set<String> urls(Member member) {
        return member.clientUrls().isEmpty() ? clientUrls(member.peerUrls()) : member.clientUrls();
    }

    private static Set<String> clientUrls(Set<String> peerUrls) {
        return Set.copyOf(
                peerUrls.stream().map(url -> url.replace(PEER_PORT, ":2379")).toList());
    }

    boolean isRunning(URI endpoint) {
        return at(endpoint).filter(State::runs).isPresent();
    }

    /** Returns whether a voting member runs at the endpoint. A learner rejects most requests, and is never ready. */
    boolean isVoting(URI endpoint) {
        return at(endpoint)
                .filter(state -> state.runs() && !state.member().learner())
                .isPresent();
    }

    boolean hasLeader() {
        return leader != 0;
    }

    private void elect() {
        List<State> voters = members.values().stream()
                .filter(state -> !state.member().learner())
                .toList();
        List<State> running = voters.stream().filter(State::runs).toList();
        long next = running.size() <= voters.size() / 2
                ? 0
                : running.stream()
                        .map(state -> state.member().id())
                        .filter(id -> id == leader)
                        .findFirst()
                        .orElse(running.get(0).member().id());
        lostLeaders += hasLeader() && next != leader ? 1 : 0;
        lead(next);
    }

    int lostLeaders() {
        return lostLeaders;
    }

    private void lead(long next) {
        term += next == leader ? 0 : 1;
        leader = next;
    }

    MemberStatus status(URI endpoint, EtcdHistory history) {
        State state = at(endpoint).orElseThrow();
        return new MemberStatus(
                state.member().id(), version, state.size(), history.bytes(), quota, leader, term, history.revision());
    }

    /**
     * Grows every member's database to {@code bytes}. If that exceeds the quota, raises the NOSPACE alarm and returns
     * false.
     */
    boolean grow(long bytes) {
        members.replaceAll((id, state) -> new State(state.member(), state.runs(), Math.max(state.size(), bytes)));
        if (bytes > quota) {
            members.keySet().forEach(id -> alarms.add(new Alarm(id, Alarm.Kind.NO_SPACE)));
        }
        return bytes <= quota;
    }

    void defragment(URI endpoint, long bytes) {
        State state = at(endpoint).orElseThrow();
        members.put(state.member().id(), new State(state.member(), state.runs(), bytes));
    }

    boolean leads(URI endpoint) {
        return at(endpoint).filter(state -> isLeader(state.member().id())).isPresent();
    }

    boolean isLeader(long id) {
        return id == leader;
    }

    /** Transfers leadership. Returns false if the successor is not a running voter. */
    boolean moveLeader(long successor) {
        State state = members.get(successor);
        if (state == null || !state.runs() || state.member().learner()) {
            return false;
        }
        lead(successor);
        return true;
    }

    Member addLearner(Set<String> peerUrls) {
        return list().stream()
                .filter(member -> member.peerUrls().equals(peerUrls))
                .findFirst()
                .orElseGet(() -> {
                    Member learner = new Member(++lastId, "", peerUrls, Set.of(), true);
                    members.put(learner.id(), new State(learner, false, 0));
                    return learner;
                });
    }

    /**
     * Promotes a learner to a voting member. Returns false if the learner is unknown or not running, and so has not
     * caught up with the leader.
     */
    boolean promote(long id) {
        State state = members.get(id);
        if (state == null || !state.runs()) {
            return false;
        }
        Member old = state.member();
        Member voter = new Member(id, "etcd-" + id, old.peerUrls(), urls(old), false);
        members.put(id, new State(voter, true, state.size()));
        return true;
    }

    void remove(long id) {
        members.remove(id);
        elect();
    }
}
