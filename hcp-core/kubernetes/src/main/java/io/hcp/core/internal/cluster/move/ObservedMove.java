package io.hcp.core.internal.cluster.move;

import io.hcp.api.plan.Obstacle;
import java.util.List;

/**
 * A move that the spec asks for, and that has not switched the datastore yet.
 *
 * @param target the target's name, as in {@link Stores}
 * @param replacesCopy whether the target may have an earlier copy of the tenant's data
 * @param keys the number of the tenant's etcd keys; 0 if its datastore does not answer
 * @param reEncrypts whether values have to be encrypted again for the target's key prefix
 */
record ObservedMove(String target, boolean replacesCopy, long keys, boolean reEncrypts, List<Obstacle> blockers) {}
