/** Tenants in a shared etcd. */
@NullMarked
package io.hcp.e2e.sharedetcd;

import org.jspecify.annotations.NullMarked;
