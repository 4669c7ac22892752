/** Tests of the API with which a platform manages many tenants: updates, labels, watches and the operator's client. */
@NullMarked
package io.hcp.testbed.platform;

import org.jspecify.annotations.NullMarked;
