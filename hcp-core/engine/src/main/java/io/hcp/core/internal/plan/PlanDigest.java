package io.hcp.core.internal.plan;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.Documents;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * Computes a plan's digest from the desired spec, the steps, and the observations that the plan is based on. It
 * excludes values that change on an idle tenant: free space, process ids and step durations.
 */
public final class PlanDigest {
    private final MessageDigest sha256;

    /**
     * Creates a digest that covers the plan's kind, spec, steps and failed preconditions. It does not cover time
     * estimates or the plan's existing digest.
     */
    public PlanDigest(Plan plan) {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
        add("kind", List.of(plan.kind().name()));
        add("wanted", List.of(Documents.toJson(plan.wanted())));
        for (PlanStep step : plan.steps()) {
            add("step " + step.id(), step.after().stream().sorted().toList());
        }
        add(
                "obstacles",
                plan.obstacles().stream().map(blocker -> blocker.kind().name()).toList());
    }

    /** Returns the digest. Nothing may be added afterwards. */
    public String text() {
        return HexFormat.of().formatHex(sha256.digest(), 0, 8);
    }

    /** Adds the tenant's stored spec and state, which the plan is based on, to the digest. */
    public void record(TenantRecord record) {
        add(
                "record",
                List.of(
                        Documents.toJson(record.spec()),
                        record.ports().asList().toString(),
                        String.valueOf(record.renderRevision()),
                        record.servedVersion().map(KubernetesVersion::toString).orElse(""),
                        String.valueOf(record.bootstrapped()),
                        String.valueOf(record.deleting())));
        record.published().ifPresent(endpoint -> add("published", List.of(endpoint)));
        record.restoring().ifPresent(snapshot -> add("restoring", List.of(snapshot)));
        add("keys", record.encryption().keys());
        add("encrypted", record.encryption().resources());
    }

    /**
     * Adds a named list of values to the digest. Each value is prefixed with its length, so that different lists never
     * yield the same bytes.
     */
    public void add(String name, List<String> parts) {
        add(name);
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, parts.size()));
        parts.forEach(this::add);
    }

    private void add(String part) {
        byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        sha256.update(bytes);
    }
}
