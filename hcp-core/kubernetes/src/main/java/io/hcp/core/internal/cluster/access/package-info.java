/** Join tokens and kubeconfigs that are requested by objects, written to Secrets, and revoked when they end. */
@NullMarked
package io.hcp.core.internal.cluster.access;

import org.jspecify.annotations.NullMarked;
