package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.spec.value.Stores;
import java.util.Optional;

/** Computes condition {@code DataMoved}, which shows a move that is unfinished or unconfirmed. No I/O. */
final class MoveCondition {
    private MoveCondition() {}

    static Optional<Condition> of(ClusterObject tenant) {
        DataLocation location = DataLocation.of(tenant);
        String place = "the data is in " + Stores.describe(location.store());
        return DataLocation.pendingTarget(tenant)
                .map(target -> new Condition(
                        Condition.DATA_MOVED,
                        Condition.Status.FALSE,
                        "NotMovedYet",
                        place + ", and has yet to move to " + Stores.describe(target)))
                .or(() -> DataLocation.source(tenant)
                        .filter(location.copies()::contains)
                        .map(source -> new Condition(
                                Condition.DATA_MOVED,
                                Condition.Status.TRUE,
                                "AwaitingConfirmation",
                                "%s; %s may keep an outdated copy until spec.dataStore.moveFrom is removed"
                                        .formatted(place, Stores.describe(source)))));
    }
}
