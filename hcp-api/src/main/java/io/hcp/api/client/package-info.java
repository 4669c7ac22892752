/** The handles of {@code OperatorClient}, which manages tenants through the operator and cannot read their keys. */
@NullMarked
package io.hcp.api.client;

import org.jspecify.annotations.NullMarked;
