package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.Component;
import io.hcp.api.model.ContainerProbe;
import io.hcp.api.model.ContainerSecurity;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.EnvironmentSource;
import io.hcp.api.model.EnvironmentVariable;
import io.hcp.api.model.KeyReference;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.ListeningPort;
import io.hcp.api.model.PortProtocol;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.pod.PodRefusals;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates the additional containers of control plane pods. The types of the Secrets that they reference are checked
 * by the backend instead, because that check needs I/O.
 */
public final class ContainerRules {
    public static final List<Rule> ALL =
            List.of((tenant, problems) -> new ContainerRules(tenant.controlPlane(), problems).check());

    private static final String PATH = "spec.controlPlane.";

    /**
     * Matches the container names that hcp uses itself. This includes the containers of optional features, and those of
     * the pod that tests new images.
     */
    private static final Pattern RESERVED = Pattern.compile("kms-plugin|try-.*|"
            + Stream.of(Component.values()).map(Component::binaryName).collect(Collectors.joining("|")));

    /**
     * The ports on which hcp's own containers listen. Additional containers cannot use them, because all containers of
     * a pod share one network namespace. 2380 is kine's metrics port.
     */
    private static final List<Integer> RESERVED_PORTS = List.of(2380, 6443, 8132, 8133, 8134, 10_257, 10_259);

    private static final Set<String> RESERVED_PORT_NAMES =
            Set.of("https", "controller-mgr", "scheduler", "kine-metrics", "tunnel");
    private static final Pattern PORT_NAME = Pattern.compile("(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(?:-[a-z0-9]+)*");
    private static final Pattern VARIABLE = Pattern.compile("[-._a-zA-Z][-.\\w]*");
    private static final Pattern POD_FIELD =
            Pattern.compile("metadata\\.(?:name|namespace|uid|(?:labels|annotations)\\['(.*)'])"
                    + "|spec\\.(?:nodeName|serviceAccountName)|status\\.(?:hostIP|podIP)s?");
    private static final List<String> TAKEN = List.of("/proc", "/sys");
    private static final String PROBE = "ProbeInvalid";

    private final ControlPlaneProfile profile;
    private final Problems problems;
    private final Set<String> names = new HashSet<>();
    private final Set<String> ports = new HashSet<>();
    private final Set<String> portNames = new HashSet<>();

    private ContainerRules(ControlPlaneProfile profile, Problems problems) {
        this.profile = profile;
        this.problems = problems;
    }

    private void check() {
        VolumeRules.count(PATH + "additionalContainers", profile.additionalContainers(), problems);
        VolumeRules.count(PATH + "additionalInitContainers", profile.additionalInitContainers(), problems);
        Items.each(PATH + "additionalContainers", profile.additionalContainers(), (path, container) -> {
            container(path, container, true);
            if (container.sidecar()) {
                problems.add(
                        "RestartPolicyInvalid",
                        path + ".restartPolicy",
                        "Always",
                        "leave it out: it applies only to init containers");
            }
        });
        Items.each(
                PATH + "additionalInitContainers",
                profile.additionalInitContainers(),
                (path, container) -> container(path, container, container.sidecar()));
        profile.kmsPlugin().ifPresent(this::plugin);
    }

    private void plugin(KmsPlugin plugin) {
        List<String> taken = Stream.concat(TAKEN.stream(), VolumeRules.socketDirectory(profile))
                .toList();
        VolumeRules.mounts(PATH + "kmsPlugin", plugin.volumeMounts(), profile, taken, problems);
        plugin.livenessProbe().ifPresent(probe -> probe(PATH + "kmsPlugin.livenessProbe", probe, true));
    }

    private void container(String path, AdditionalContainer container, boolean keepsRunning) {
        VolumeRules.name(path, container.name(), RESERVED, names, problems);
        if (!container.image().matches("\\S+")) {
            problems.add("ImageInvalid", path + ".image", container.image(), "use an image name without whitespace");
        }
        Set<String> variables = new HashSet<>();
        Items.each(path + ".env", container.env(), (place, variable) -> variable(place, variable, variables));
        Items.each(path + ".envFrom", container.envFrom(), this::source);
        Items.each(path + ".ports", container.ports(), this::port);
        ResourceRules.resources(path, container.resources(), problems);
        VolumeRules.mounts(path, container.volumeMounts(), profile, TAKEN, problems);
        security(path + ".securityContext", container.securityContext());
        container.startupProbe().ifPresent(probe -> probe(path + ".startupProbe", probe, keepsRunning));
        container.readinessProbe().ifPresent(probe -> probe(path + ".readinessProbe", probe, keepsRunning));
        container.livenessProbe().ifPresent(probe -> probe(path + ".livenessProbe", probe, keepsRunning));
    }

    private void variable(String path, EnvironmentVariable variable, Set<String> seen) {
        variableName(path + ".name", variable.name());
        if (!seen.add(variable.name())) {
            problems.add("Duplicate", path + ".name", variable.name(), "use each name once");
        }
        if (Stream.of(variable.value(), variable.fieldPath(), variable.configMapKeyRef(), variable.secretKeyRef())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            problems.add("VariableInvalid", path, variable.name(), "set value, or one source in valueFrom");
        }
        variable.fieldPath()
                .filter(field -> !isPodField(field))
                .ifPresent(field -> problems.add(
                        "VariableInvalid",
                        path + ".valueFrom.fieldRef.fieldPath",
                        field,
                        "use a field of the downward API, for example metadata.name, spec.nodeName or status.podIP"));
        variable.configMapKeyRef().ifPresent(entry -> entry(path + ".valueFrom.configMapKeyRef", entry));
        variable.secretKeyRef().ifPresent(entry -> entry(path + ".valueFrom.secretKeyRef", entry));
    }

    private static boolean isPodField(String path) {
        Matcher field = POD_FIELD.matcher(path);
        return field.matches() && (field.group(1) == null || Names.isQualified(field.group(1)));
    }

    private void variableName(String path, String name) {
        if (!VARIABLE.matcher(name).matches()) {
            problems.add(
                    "VariableInvalid",
                    path,
                    name,
                    "use letters, digits, underscores, hyphens and dots, and do not start with a digit");
        }
    }

    private void entry(String path, KeyReference entry) {
        PodRules.name(path + ".name", entry.name(), problems);
        VolumeRules.key(path + ".key", entry.key(), problems);
    }

    private void source(String path, EnvironmentSource source) {
        if (source.configMapName().isPresent() == source.secretName().isPresent()) {
            problems.add(
                    "VariableInvalid", path, source.secretName().orElse(""), "set either configMapRef or secretRef");
        }
        source.prefix().ifPresent(prefix -> variableName(path + ".prefix", prefix));
        source.configMapName().ifPresent(name -> PodRules.name(path + ".configMapRef.name", name, problems));
        source.secretName().ifPresent(name -> PodRules.name(path + ".secretRef.name", name, problems));
    }

    private void port(String path, ListeningPort port) {
        int number = port.containerPort().number();
        PortProtocol protocol = port.protocol().orElse(PortProtocol.TCP);
        if (protocol == PortProtocol.TCP && RESERVED_PORTS.contains(number)) {
            problems.add(
                    "PortReserved",
                    path + ".containerPort",
                    number,
                    "use another port: the control plane listens on " + RESERVED_PORTS);
        } else if (!ports.add(number + "/" + protocol)) {
            problems.add(
                    "PortUsedTwice",
                    path + ".containerPort",
                    number,
                    "use another port: the containers of a pod share their ports");
        }
        port.name().ifPresent(name -> {
            if (!PORT_NAME.matcher(name).matches()) {
                problems.add(
                        "NameInvalid", path + ".name", name, "use at most 15 lower-case letters, digits and hyphens");
            } else if (RESERVED_PORT_NAMES.contains(name)) {
                problems.add("NameReserved", path + ".name", name, "use another name: hcp uses this one in the pods");
            } else if (!portNames.add(name)) {
                problems.add("Duplicate", path + ".name", name, "use each name once in the pod");
            }
        });
    }

    private void security(String path, ContainerSecurity security) {
        security.runAsUser().stream()
                .filter(id -> id < 1 || id > Integer.MAX_VALUE)
                .forEach(id -> problems.add(
                        "PrivilegeForbidden",
                        path + ".runAsUser",
                        id,
                        "use 1 to " + Integer.MAX_VALUE + ", not root: " + PodRefusals.RESTRICTED));
        security.runAsGroup().stream()
                .filter(id -> id < 0 || id > Integer.MAX_VALUE)
                .forEach(id ->
                        problems.add("NumberOutOfRange", path + ".runAsGroup", id, "use 0 to " + Integer.MAX_VALUE));
        Items.each(path + ".capabilities.add", security.addedCapabilities(), (place, capability) -> {
            if (!capability.equals("NET_BIND_SERVICE")) {
                problems.add(
                        "PrivilegeForbidden",
                        place,
                        capability,
                        "add only NET_BIND_SERVICE: " + PodRefusals.RESTRICTED);
            }
        });
    }

    private void probe(String path, ContainerProbe probe, boolean keepsRunning) {
        if (!keepsRunning) {
            problems.add(
                    PROBE,
                    path,
                    "",
                    "leave it out, or set restartPolicy Always: only sidecar init containers can have probes");
        } else if (Stream.of(
                                probe.httpGet().isPresent(),
                                probe.tcpPort().isPresent(),
                                !probe.command().isEmpty())
                        .filter(set -> set)
                        .count()
                != 1) {
            problems.add(PROBE, path, "", "set one of httpGet, tcpSocket and exec");
        }
        atLeast(path + ".initialDelaySeconds", probe.initialDelaySeconds(), 0);
        atLeast(path + ".periodSeconds", probe.periodSeconds(), 1);
        atLeast(path + ".timeoutSeconds", probe.timeoutSeconds(), 1);
        atLeast(path + ".failureThreshold", probe.failureThreshold(), 1);
    }

    private void atLeast(String path, OptionalInt number, int least) {
        number.stream()
                .filter(given -> given < least)
                .forEach(given -> problems.add(PROBE, path, given, "use " + least + " or more"));
    }
}
