/** Runs the shared etcd of a DataStore with {@code spec.managedEtcd}. */
@NullMarked
package io.hcp.core.internal.cluster.datastore.etcd;

import org.jspecify.annotations.NullMarked;
