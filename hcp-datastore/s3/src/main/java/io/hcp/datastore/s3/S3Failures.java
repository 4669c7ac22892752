package io.hcp.datastore.s3;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;

/** Translates AWS SDK errors into {@code HcpException}s, each with an error kind and advice for the user. */
final class S3Failures {
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Pattern FULL = Pattern.compile(".*(QuotaExceeded|StorageFull|InsufficientStorage|NoSpace).*");

    /** The codes of client errors (4xx) that a retry can fix. */
    private static final Set<String> PASSING = Set.of(
            "RequestTimeout",
            "BadDigest",
            "IncompleteBody",
            "NoSuchUpload",
            "InvalidPart",
            "ExpiredToken",
            "OperationAborted");

    private S3Failures() {}

    static HcpException of(String what, RuntimeException e) {
        if (e instanceof AbortedException) {
            return new HcpException(ErrorKind.CANCELLED, what + ": interrupted", "retry", e);
        }
        if (!(e instanceof AwsServiceException answer)) {
            return new HcpException(
                    ErrorKind.IO,
                    what + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString()),
                    "check that the object store is reachable, its certificate is trusted, and credentials are configured; then retry",
                    e);
        }
        String code = answer.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(answer.awsErrorDetails().errorCode(), "");
        String problem = what + ": " + code + " " + e.getMessage();
        int status = answer.statusCode();
        if (status == INSUFFICIENT_STORAGE || FULL.matcher(code).matches()) {
            return new HcpException(
                    ErrorKind.DISK_FULL, problem, "raise the quota of the bucket, or keep fewer snapshots", e);
        }
        if (code.equals("NoSuchKey")) {
            return new HcpException(ErrorKind.NOT_FOUND, problem, "specify a snapshot that the bucket lists", e);
        }
        // CompleteMultipartUpload can fail with status 200. Such a failure is treated as transient.
        boolean refused = status >= HttpURLConnection.HTTP_MULT_CHOICE
                && status < HttpURLConnection.HTTP_INTERNAL_ERROR
                && status != TOO_MANY_REQUESTS
                && !PASSING.contains(code);
        return refused
                ? new HcpException(
                        ErrorKind.BLOCKED,
                        problem,
                        "create the bucket, with object lock if locking is configured; correct its region or addressing style; or grant the permissions that docs/operations/buckets.md lists",
                        e)
                : new HcpException(ErrorKind.IO, problem, "retry", e);
    }
}
