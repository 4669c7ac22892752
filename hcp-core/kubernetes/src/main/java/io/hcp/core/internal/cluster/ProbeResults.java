package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.plan.TenantContent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What visits have found in a tenant, each in place of the one before. Thread-safe. */
final class ProbeResults {
    /** How often in a row nobody answers until that is told: once can be a moment at which a replica went. */
    private static final int SILENT = 2;

    private boolean reached;
    private Optional<Condition> reach = Optional.empty();
    private int missed;
    private List<TenantObject> changed = List.of();
    private Optional<StoredAmount> stored = Optional.empty();
    private Optional<String> manifests = Optional.empty();
    private long databaseBytes;
    private Optional<EtcdSpaceReport> space = Optional.empty();
    private Optional<ListedUsers> users = Optional.empty();

    private record ListedUsers(String rotation, Instant at, List<String> users) {}

    /** Notes what is missing or changed in a tenant that says it is ready. */
    synchronized void answered(List<TenantObject> objects) {
        reached = true;
        missed = 0;
        changed = List.copyOf(objects);
    }

    /** Notes that nobody answered; returns how often in a row. */
    synchronized int missed() {
        return ++missed;
    }

    /** Notes what is to be said about the address; empty if nothing is. */
    synchronized void reach(Optional<Condition> found) {
        reach = found;
    }

    synchronized Optional<Condition> reach() {
        return reach;
    }

    /** Whether it was asked several times, and has never answered. */
    synchronized boolean isNeverReached() {
        return !reached && missed >= SILENT;
    }

    /** Whether it has ever answered: some addresses lead nowhere from where this program runs. */
    synchronized boolean isReached() {
        return reached;
    }

    synchronized boolean answers() {
        return reached && missed == 0;
    }

    /** Whether a tenant that answered before does not any more. */
    synchronized boolean isSilent() {
        return reached && missed >= SILENT;
    }

    /** Another tenant has its name. */
    synchronized void forget() {
        reached = false;
        reach = Optional.empty();
        missed = 0;
        changed = List.of();
        stored = Optional.empty();
        manifests = Optional.empty();
        databaseBytes = 0;
        space = Optional.empty();
        users = Optional.empty();
    }

    /** Notes who still uses the keys that a rotation withdraws. */
    synchronized void oldKeysAreUsedBy(String rotation, Instant now, List<String> found) {
        users = Optional.of(new ListedUsers(rotation, now, List.copyOf(found)));
    }

    /** Returns them if they were listed for this rotation after a moment. */
    synchronized Optional<List<String>> oldKeyUsers(String rotation, Instant since) {
        return users.filter(
                        found -> found.rotation().equals(rotation) && found.at().isAfter(since))
                .map(ListedUsers::users);
    }

    /** Notes that all has been written again. */
    synchronized void mended() {
        changed = List.of();
    }

    /** Notes how much the tenant has stored, or that it does not matter. */
    synchronized void stores(Optional<StoredAmount> amount) {
        stored = amount;
    }

    synchronized Optional<StoredAmount> stored() {
        return stored;
    }

    /** Notes how large the tenant's API server says that its datastore is. */
    synchronized void databaseHas(long bytes) {
        databaseBytes = bytes;
    }

    /** How large that is; 0 if it has not said so yet. */
    synchronized long databaseBytes() {
        return databaseBytes;
    }

    /** Notes how full the tenant's own etcd is. */
    synchronized void space(EtcdSpaceReport found) {
        space = Optional.of(found);
    }

    synchronized Optional<EtcdSpaceReport> space() {
        return space;
    }

    /** The revision at which room was made last in it; negative if it was not. */
    synchronized long relievedAt() {
        return space.map(EtcdSpaceReport::relievedAt).orElse(-1L);
    }

    /** Notes why manifests are to be applied; empty if they are not. */
    synchronized void manifests(Optional<String> reason) {
        manifests = reason;
    }

    synchronized boolean isChanged() {
        return manifests.isPresent() || !changed.isEmpty() || isQuotaDue() || isSpaceDue();
    }

    private boolean isSpaceDue() {
        return space.filter(EtcdSpaceReport::isDue).isPresent();
    }

    private boolean isQuotaDue() {
        return stored.filter(StoredAmount::isDue).isPresent();
    }

    /** Returns objects to write so that those which were found to be changed become what they say. */
    synchronized List<TenantObject> mending(List<TenantObject> objects) {
        return objects.stream()
                .map(object -> changed.contains(object) ? object.asMended() : object)
                .toList();
    }

    /** Returns the same for plans. */
    synchronized TenantContent inside() {
        return new TenantContent(
                names(true),
                names(false),
                stored.filter(StoredAmount::isDue).map(StoredAmount::text),
                space.filter(EtcdSpaceReport::isDue)
                        .map(found -> found.condition().message()),
                manifests);
    }

    private List<String> names(boolean first) {
        return changed.stream()
                .filter(object -> object.keep() == first)
                .map(object -> Models.read(object.json()).get("kind") + " " + object.name())
                .toList();
    }
}
