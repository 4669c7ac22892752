/** Snapshots in S3 and in object stores that speak its protocol, by the AWS SDK. */
@NullMarked
package io.hcp.datastore.s3;

import org.jspecify.annotations.NullMarked;
