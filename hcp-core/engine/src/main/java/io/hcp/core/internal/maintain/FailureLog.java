package io.hcp.core.internal.maintain;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Logs failures of background reconciles. Each distinct problem is logged as a warning once, until the tenant recovers.
 * Thread-safe.
 */
final class FailureLog {
    /** Numbers are ignored when comparing messages, because durations and process ids differ each time. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /**
     * The kinds of error that are normal and cause no warning. They mean that another operation has locked the tenant,
     * cancelled the reconcile, or deleted the tenant.
     */
    private static final Set<ErrorKind> EXPECTED =
            EnumSet.of(ErrorKind.LOCKED, ErrorKind.CANCELLED, ErrorKind.NOT_FOUND);

    private final Logger log;
    private final Map<String, Set<String>> known = new ConcurrentHashMap<>();

    FailureLog(Logger log) {
        this.log = log;
    }

    static boolean isExpected(HcpException problem) {
        return EXPECTED.contains(problem.kind());
    }

    void failed(String tenant, HcpException problem) {
        String message = String.valueOf(problem.getMessage());
        boolean isNew = !isExpected(problem)
                && known.computeIfAbsent(tenant, name -> ConcurrentHashMap.newKeySet())
                        .add(NUMBER.matcher(message).replaceAll("#"));
        if (isNew) {
            log.warn("tenant \"{}\" could not be reconciled and will be retried: {}", tenant, message);
        } else {
            log.debug("tenant \"{}\" will be retried: {}", tenant, message);
        }
    }

    /** Forgets the problems of a tenant that has recovered or was deleted. */
    void passed(String tenant, boolean isWell) {
        if (known.remove(tenant) != null && isWell) {
            log.info("tenant \"{}\" was reconciled after earlier failures", tenant);
        }
    }
}
