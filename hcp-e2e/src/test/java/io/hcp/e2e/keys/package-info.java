/** Certificate renewal, key rotation and KMS. */
@NullMarked
package io.hcp.e2e.keys;

import org.jspecify.annotations.NullMarked;
