/** Lost nodes, lost etcd members and a full etcd. */
@NullMarked
package io.hcp.e2e.nodeloss;

import org.jspecify.annotations.NullMarked;
