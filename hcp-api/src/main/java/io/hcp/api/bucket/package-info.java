/** What this library asks of an object store for snapshots. {@code hcp-datastore-s3} implements it for S3. */
@NullMarked
package io.hcp.api.bucket;

import org.jspecify.annotations.NullMarked;
