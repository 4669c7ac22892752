package io.hcp.core.internal.spec;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.AddonRules;
import io.hcp.core.internal.spec.rules.ChangeRules;
import io.hcp.core.internal.spec.rules.ContainerRules;
import io.hcp.core.internal.spec.rules.DataStoreRules;
import io.hcp.core.internal.spec.rules.EncryptionRules;
import io.hcp.core.internal.spec.rules.ImageRules;
import io.hcp.core.internal.spec.rules.LifecycleRules;
import io.hcp.core.internal.spec.rules.PkiRules;
import io.hcp.core.internal.spec.rules.PodRules;
import io.hcp.core.internal.spec.rules.ResourceRules;
import io.hcp.core.internal.spec.rules.RotationRules;
import io.hcp.core.internal.spec.rules.Rule;
import io.hcp.core.internal.spec.rules.SharedStoreRules;
import io.hcp.core.internal.spec.rules.TenantRules;
import io.hcp.core.internal.spec.rules.VolumeRules;
import io.hcp.core.internal.spec.rules.authentication.IssuerRules;
import io.hcp.core.internal.spec.rules.component.AdmissionRules;
import io.hcp.core.internal.spec.rules.component.AuditRules;
import io.hcp.core.internal.spec.rules.component.AuthorizationRules;
import io.hcp.core.internal.spec.rules.component.EnvironmentRules;
import io.hcp.core.internal.spec.rules.component.FeatureRules;
import io.hcp.core.internal.spec.rules.component.FlagRules;
import io.hcp.core.internal.spec.rules.component.KubeletRules;
import io.hcp.core.internal.spec.rules.network.NetworkRules;
import io.hcp.core.internal.spec.rules.network.NodeRangeRules;
import io.hcp.core.internal.spec.rules.network.RangeRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the user's input before anything is written, and reports all problems at once. No I/O. */
public final class SpecValidator {
    private static final List<Rule> RULES = Stream.of(
                    TenantRules.ALL,
                    FlagRules.ALL,
                    EnvironmentRules.ALL,
                    FeatureRules.ALL,
                    AdmissionRules.ALL,
                    IssuerRules.ALL,
                    AuthorizationRules.ALL,
                    AuditRules.ALL,
                    EncryptionRules.ALL,
                    NetworkRules.ALL,
                    RangeRules.ALL,
                    NodeRangeRules.ALL,
                    DataStoreRules.ALL,
                    PkiRules.ALL,
                    RotationRules.ALL,
                    AddonRules.ALL,
                    LifecycleRules.ALL,
                    PodRules.ALL,
                    ImageRules.ALL,
                    ContainerRules.ALL,
                    VolumeRules.ALL,
                    KubeletRules.ALL,
                    ResourceRules.ALL)
            .flatMap(List::stream)
            .toList();

    private static final Pattern PRINTABLE = Pattern.compile("[^\\p{Cntrl}\\p{Cs}]*", Pattern.UNICODE_CHARACTER_CLASS);

    /** The maximum length of a certificate's common name and organization, from RFC 5280, appendix A.1. */
    private static final int MAX_SUBJECT_LENGTH = 64;

    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(365);

    private SpecValidator() {}

    /**
     * Validates a spec against the rules that all backends share.
     *
     * @param tenant the spec, with defaults resolved; unset CIDRs are not checked against others
     * @throws InvalidSpecException with all problems, if there are any
     */
    public static void check(TenantControlPlane tenant) {
        check(tenant, List.of());
    }

    /**
     * Validates a spec for one backend.
     *
     * @param tenant the spec, with defaults resolved; unset CIDRs are not checked against others
     * @param backend the backend's additional rules
     * @throws InvalidSpecException with all problems, if there are any
     */
    public static void check(TenantControlPlane tenant, List<Rule> backend) {
        throwIfAny(problems(tenant, backend));
    }

    /**
     * Validates the spec of a tenant that may already exist. A problem is tolerated if a previously applied spec had it
     * too. This way, validation rules that a later release adds do not block existing tenants.
     *
     * @param tenant the spec, with defaults resolved
     * @param backend the backend's additional rules
     * @param accepted supplies the known specs that were applied to the tenant; called only if there is a problem
     * @throws InvalidSpecException with all new problems, if there are any
     */
    public static void check(
            TenantControlPlane tenant, List<Rule> backend, Supplier<? extends Collection<AcceptedSpec>> accepted) {
        List<Problem> problems = problems(tenant, backend);
        if (!problems.isEmpty()) {
            Set<Problem> tolerated = accepted.get().stream()
                    .flatMap(before -> before.tolerated(tenant, backend).stream())
                    .collect(Collectors.toSet());
            throwIfAny(problems.stream()
                    .filter(problem -> !tolerated.contains(problem))
                    .toList());
        }
    }

    /**
     * Returns all problems of a spec, or an empty list if it is valid.
     *
     * @param tenant the spec, with defaults resolved
     * @param backend the backend's additional rules
     */
    public static List<Problem> problems(TenantControlPlane tenant, List<Rule> backend) {
        Problems problems = new Problems();
        RULES.forEach(rule -> rule.check(tenant, problems));
        backend.forEach(rule -> rule.check(tenant, problems));
        return problems.list();
    }

    private static void throwIfAny(List<Problem> problems) {
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
    }

    /**
     * Validates the spec of a shared datastore.
     *
     * @throws InvalidSpecException with all problems, if there are any
     */
    public static void check(DataStore store) {
        Problems problems = new Problems();
        SharedStoreRules.check(store, problems);
        ManagedEtcdSpec.of(store).ifPresent(etcd -> etcd.check(List.of(), problems));
        problems.throwIfAny();
    }

    /**
     * Checks that a tenant can change from the stored spec to the desired spec. Unset desired fields keep their stored
     * values.
     *
     * @throws InvalidSpecException with all forbidden changes, if there are any
     */
    public static void checkChange(TenantControlPlane stored, TenantControlPlane desired) {
        Problems problems = new Problems();
        TenantControlPlane present = SpecDefaults.resolve(stored, Optional.empty());
        ChangeRules.check(present, SpecDefaults.resolve(desired, Optional.of(present)), problems);
        problems.throwIfAny();
    }

    /**
     * Checks that a shared datastore can change from the stored spec to the desired spec.
     *
     * @throws InvalidSpecException with all forbidden changes, if there are any
     */
    public static void checkChange(DataStore stored, DataStore desired) {
        Problems problems = new Problems();
        if (stored.managedEtcd().isPresent() != desired.managedEtcd().isPresent()) {
            problems.add(
                    "Immutable",
                    "spec.managedEtcd",
                    desired.managedEtcd().isPresent() ? "set" : "unset",
                    "create a DataStore with another name, and drain this one into it");
        } else {
            ManagedEtcdSpec.of(desired)
                    .ifPresent(etcd -> etcd.checkChangeFrom(stored.managedEtcd().orElseThrow(), problems));
        }
        problems.throwIfAny();
    }

    /**
     * Checks that the objects in a running tenant can follow a change of the spec. Both specs must have their defaults
     * resolved.
     *
     * @throws InvalidSpecException if they cannot
     */
    public static void checkAddonChange(TenantControlPlane applied, TenantControlPlane desired) {
        Problems problems = new Problems();
        ChangeRules.dns(applied, desired, problems);
        problems.throwIfAny();
    }

    /**
     * Validates a tenant name.
     *
     * @throws InvalidSpecException if the name is invalid
     */
    public static void checkName(String name) {
        Problems problems = new Problems();
        TenantRules.name(name, problems);
        problems.throwIfAny();
    }

    /**
     * Checks that a spec has a valid name, by which a backend can look up the tenant.
     *
     * @param backend the backend's additional rules
     * @throws InvalidSpecException with all problems of the whole spec, if the name is invalid
     */
    public static void checkNamed(TenantControlPlane tenant, List<Rule> backend) {
        if (!isName(tenant.name())) {
            new SubmittedSpec(tenant, SpecDefaults.resolve(tenant, Optional.empty()), Optional::empty)
                    .check(backend, List::of);
        }
    }

    /**
     * Validates a kubeconfig request.
     *
     * @throws InvalidSpecException with all problems, if there are any
     */
    public static void check(KubeconfigRequest request) {
        List<Problem> problems = new ArrayList<>();
        nameProblem("User", "user", request.user()).ifPresent(problems::add);
        request.groups().forEach(group -> nameProblem("Group", "groups", group).ifPresent(problems::add));
        if (request.validFor().compareTo(SHORTEST) < 0 || request.validFor().compareTo(LONGEST) > 0) {
            problems.add(Problem.of(
                    "ValidityOutOfRange", "validFor", request.validFor(), "use 1 minute (PT1M) to 365 days (PT8760H)"));
        }
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
    }

    private static Optional<Problem> nameProblem(String what, String path, String name) {
        if (name.isBlank()
                || !name.equals(name.strip())
                || !PRINTABLE.matcher(name).matches()) {
            return Optional.of(Problem.of(
                    what + "Invalid", path, name, "use printable text without leading or trailing whitespace"));
        }
        if (name.length() > MAX_SUBJECT_LENGTH) {
            String shown = name.substring(0, MAX_SUBJECT_LENGTH) + "...";
            return Optional.of(Problem.of(
                    what + "TooLong",
                    path,
                    shown,
                    "use at most " + MAX_SUBJECT_LENGTH + " characters, the X.509 limit"));
        }
        if (name.startsWith("system:")) {
            return Optional.of(Problem.of(
                    what + "Forbidden",
                    path,
                    name,
                    "use a name of your own, or group " + KubeconfigRequest.ADMINISTRATORS
                            + ": Kubernetes reserves the prefix system:"));
        }
        return Optional.empty();
    }

    /** Returns whether a string is a valid tenant name. */
    public static boolean isName(String name) {
        Problems problems = new Problems();
        TenantRules.name(name, problems);
        return problems.size() == 0;
    }
}
