/** The life of a tenant in pods: exposure, repair, status, egress and quotas. */
@NullMarked
package io.hcp.e2e.tenant;

import org.jspecify.annotations.NullMarked;
