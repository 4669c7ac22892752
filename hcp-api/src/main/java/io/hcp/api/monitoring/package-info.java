/** The state of all tenants and datastores, and of the process that reconciles them. */
@NullMarked
package io.hcp.api.monitoring;

import org.jspecify.annotations.NullMarked;
