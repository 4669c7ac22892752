/** Reads tenants, and submits specs and requests to the operator. Needs no lease, and no access to Secrets. */
@NullMarked
package io.hcp.core.internal.cluster.client;

import org.jspecify.annotations.NullMarked;
