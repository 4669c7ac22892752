package io.hcp.core.internal.cluster.install;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.hcp.api.Installation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.crd.InstalledObjects;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Installs the cluster-scoped objects that all tenants need, such as CRDs and roles. Thread-safe. */
public final class Installer {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /**
     * The maximum number of attempts to write an object. After a conflict the object is read again, because a
     * concurrent installer has probably written the same content.
     */
    private static final int ATTEMPTS = 5;

    private final InstallationObjects objects;
    private final Time time;
    private final List<InstalledObject> optional;

    /** Creates an installer for the required objects. */
    public Installer(InstallationObjects objects, Time time) {
        this(objects, time, List.of());
    }

    /** Creates an installer for the required objects and for optional ones, such as the namespace protection policy. */
    public Installer(InstallationObjects objects, Time time, List<InstalledObject> optional) {
        this.objects = objects;
        this.time = time;
        this.optional = List.copyOf(optional);
    }

    private static final Pattern MINOR = Pattern.compile("v?1\\.(\\d+)\\b.*");

    /**
     * The oldest Kubernetes minor version that accepts the CEL IP address functions in new CRDs. Version 1.30 accepts
     * them only in CRDs that are already stored.
     */
    private static final int OLDEST_MINOR = 31;

    /** Returns the changes that {@link #install} would make. */
    public Installation plan() {
        return new Installation(steps().stream().map(InstallationStep::change).toList());
    }

    private List<InstallationStep> steps() {
        List<InstallationStep> steps = Stream.concat(InstalledObjects.all().stream(), optional.stream())
                .map(this::step)
                .toList();
        if (steps.stream().anyMatch(step -> step.found().isEmpty() && isCrd(step.desiredObject()))) {
            requireVersion();
        }
        steps.stream()
                .filter(step -> step.found().isEmpty())
                .map(InstallationStep::desiredObject)
                .filter(desired -> optional.contains(desired) && !objects.isServed(desired))
                .findFirst()
                .ifPresent(desired -> {
                    throw new HcpException(
                            ErrorKind.UNSUPPORTED,
                            "the under cluster does not serve kind %s of %s, which protectNamespaces() needs"
                                    .formatted(desired.kind(), desired.apiVersion()),
                            "use Kubernetes 1.30 or later for the under cluster, or leave out protectNamespaces()");
                });
        return steps;
    }

    private static boolean isCrd(InstalledObject object) {
        return object.kind().equals("CustomResourceDefinition");
    }

    private void requireVersion() {
        String version = objects.version();
        Matcher minor = MINOR.matcher(version);
        if (minor.matches() && Integer.parseInt(minor.group(1)) < OLDEST_MINOR) {
            throw new HcpException(
                    ErrorKind.UNSUPPORTED,
                    "the under cluster runs Kubernetes " + version + ", and the library needs 1." + OLDEST_MINOR
                            + " or later",
                    "upgrade the under cluster to Kubernetes 1." + OLDEST_MINOR + " or later, or use another one");
        }
    }

    private InstallationStep step(InstalledObject desired) {
        return InstallationStep.plan(desired, objects.find(desired));
    }

    /**
     * Creates missing objects, updates outdated ones, and waits until the CRDs are established.
     *
     * @throws HcpException before any write, with kind {@code BLOCKED} if an object is not managed by this library, or
     *     {@code UNSUPPORTED} if the cluster is too old or does not serve a kind; with {@code CONFLICT} after repeated
     *     conflicts; with {@code TIMEOUT} if a CRD is not established in time
     */
    public Installation install() {
        List<Installation.Change> changes = new ArrayList<>();
        for (InstallationStep step : steps()) {
            changes.add(execute(step, ATTEMPTS));
        }
        return new Installation(changes);
    }

    private Installation.Change execute(InstallationStep step, int attempts) {
        try {
            GenericKubernetesResource present = write(step);
            if (isCrd(step.desiredObject())) {
                awaitServed(step.desiredObject(), present);
            }
            return step.change();
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CONFLICT && attempts > 1) {
                return execute(step(step.desiredObject()), attempts - 1);
            }
            throw e;
        }
    }

    private GenericKubernetesResource write(InstallationStep step) {
        return switch (step.change().action()) {
            case CREATE -> objects.create(step.object());
            case UPDATE -> objects.replace(step.object());
            case NONE, KEEP -> step.found().orElseThrow();
        };
    }

    private void awaitServed(InstalledObject desired, GenericKubernetesResource present) {
        if (isServed(desired, Optional.of(present))) {
            return;
        }
        if (!time.until(LIMIT, () -> isServed(desired, objects.find(desired)))) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    desired.kind() + " " + desired.name() + " is not established after " + LIMIT.toSeconds() + " s",
                    "check its conditions: kubectl describe customresourcedefinition " + desired.name());
        }
    }

    private static boolean isServed(InstalledObject desired, Optional<GenericKubernetesResource> crd) {
        Map<String, Map<?, ?>> conditions = crd.map(Installer::conditions).orElse(Map.of());
        Map<?, ?> names = conditions.getOrDefault("NamesAccepted", Map.of());
        if ("False".equals(names.get("status"))) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    desired.kind() + " " + desired.name() + " cannot be served: " + names.get("message"),
                    "remove the conflicting names from spec.names of the other CRD. Do not delete that CRD: that deletes all its"
                            + " custom resources");
        }
        return "True".equals(conditions.getOrDefault("Established", Map.of()).get("status"));
    }

    private static Map<String, Map<?, ?>> conditions(GenericKubernetesResource crd) {
        Map<String, Map<?, ?>> conditions = new HashMap<>();
        if (crd.getAdditionalProperties().get("status") instanceof Map<?, ?> status
                && status.get("conditions") instanceof List<?> list) {
            for (Object element : list) {
                Map<?, ?> condition = (Map<?, ?>) Objects.requireNonNull(element);
                conditions.put(String.valueOf(condition.get("type")), condition);
            }
        }
        return conditions;
    }
}
