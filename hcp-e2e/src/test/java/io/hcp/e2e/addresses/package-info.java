/** Suite {@code addresses}: many tenants at one address. */
@NullMarked
package io.hcp.e2e.addresses;

import org.jspecify.annotations.NullMarked;
