package io.hcp.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.Redaction;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.function.Supplier;

/** The result of one check of {@code hcp doctor}. */
record Finding(String check, Level result, String message) {
    enum Level {
        OK,
        /** Tenants can run, but something is missing or could not be checked. */
        WARNING,
        PROBLEM
    }

    /** A result that has yet to get the name of its check. */
    record Verdict(Level level, String message) {
        static Verdict ok(String message) {
            return new Verdict(Level.OK, message);
        }

        static Verdict warning(String message, String remedy) {
            return new Verdict(Level.WARNING, message + ". Remedy: " + remedy);
        }

        static Verdict problem(String message, String remedy) {
            return new Verdict(Level.PROBLEM, message + ". Remedy: " + remedy);
        }
    }

    /** Runs a check. A failed request is a finding too, so that the other checks still run. */
    static Finding of(String check, Supplier<Verdict> work) {
        Verdict verdict;
        try {
            verdict = work.get();
        } catch (KubernetesClientException e) {
            verdict = e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                    ? Verdict.warning("not checked: " + reason(e), "ask an administrator to run hcp doctor")
                    : new Verdict(Level.PROBLEM, reason(e));
        } catch (HcpException e) {
            verdict = new Verdict(Level.PROBLEM, String.valueOf(e.getMessage()));
        }
        return new Finding(
                check, verdict.level(), Redaction.ofMessage(verdict.message()).replace('\n', ' '));
    }

    /** Returns the API server's message, or else the cause for which it did not answer. */
    static String reason(KubernetesClientException failure) {
        if (failure.getStatus() != null && failure.getStatus().getMessage() != null) {
            return failure.getStatus().getMessage();
        }
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    boolean isProblem() {
        return result == Level.PROBLEM;
    }

    @Override
    public String toString() {
        return "%-8s %-20s %s".formatted(result, check, message);
    }
}
