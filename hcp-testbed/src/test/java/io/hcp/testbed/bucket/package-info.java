/** Snapshots in buckets. */
@NullMarked
package io.hcp.testbed.bucket;

import org.jspecify.annotations.NullMarked;
