package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.ContainerProbe;
import io.hcp.api.model.ContainerSecurity;
import io.hcp.api.model.EnvironmentSource;
import io.hcp.api.model.EnvironmentVariable;
import io.hcp.api.model.HttpProbe;
import io.hcp.api.model.HttpScheme;
import io.hcp.api.model.ImagePullPolicy;
import io.hcp.api.model.KeyReference;
import io.hcp.api.model.ListeningPort;
import io.hcp.api.model.PortProtocol;
import java.util.List;

/** The fields of additional containers, named as in Kubernetes. */
final class ContainerForms {
    static final ObjectForm<KeyReference, KeyReference.Builder> KEY = new ObjectForm<>(
            KeyReference::builder,
            KeyReference.Builder::build,
            List.of(
                    Field.required(
                            "name",
                            "The name of the object.",
                            Codecs.text(Schema.subdomain()),
                            KeyReference::name,
                            (b, value) -> b.name(value)),
                    Field.required(
                            "key",
                            "The key of the entry.",
                            Codecs.TEXT,
                            KeyReference::key,
                            (b, value) -> b.key(value))));

    static final ObjectForm<EnvironmentVariable, EnvironmentVariable.Builder> VARIABLE = new ObjectForm<>(
                    EnvironmentVariable::builder,
                    EnvironmentVariable.Builder::build,
                    List.of(
                            Field.required(
                                    "name",
                                    "Its name.",
                                    Codecs.TEXT,
                                    EnvironmentVariable::name,
                                    (b, value) -> b.name(value)),
                            Field.optional(
                                    "value",
                                    "Its value; no secrets.",
                                    Codecs.TEXT,
                                    EnvironmentVariable::value,
                                    (b, value) -> b.value(value)),
                            Field.nested(
                                    "valueFrom",
                                    "Where its value comes from.",
                                    new ObjectForm<>(
                                            EnvironmentVariable::builder,
                                            EnvironmentVariable.Builder::build,
                                            List.of(
                                                    Field.nested(
                                                            "fieldRef",
                                                            "A field of the pod.",
                                                            new ObjectForm<>(
                                                                    EnvironmentVariable::builder,
                                                                    EnvironmentVariable.Builder::build,
                                                                    List.of(
                                                                            Field.optional(
                                                                                    "fieldPath",
                                                                                    "A field of the pod, for example metadata.name.",
                                                                                    Codecs.TEXT,
                                                                                    EnvironmentVariable::fieldPath,
                                                                                    (b, value) -> b.fieldPath(value)),
                                                                            Field.fixed(
                                                                                    "apiVersion",
                                                                                    Codecs.TEXT,
                                                                                    "v1",
                                                                                    "pods have no other version")))),
                                                    Field.optional(
                                                            "configMapKeyRef",
                                                            "An entry of a ConfigMap.",
                                                            KEY,
                                                            EnvironmentVariable::configMapKeyRef,
                                                            (b, value) -> b.configMapKeyRef(value)),
                                                    Field.optional(
                                                            "secretKeyRef",
                                                            "An entry of a Secret of type hcp.io/containers.",
                                                            KEY,
                                                            EnvironmentVariable::secretKeyRef,
                                                            (b, value) -> b.secretKeyRef(value)))))))
            .describedAs("An environment variable.");

    static final ObjectForm<EnvironmentSource, EnvironmentSource.Builder> SOURCE = new ObjectForm<>(
                    EnvironmentSource::builder,
                    EnvironmentSource.Builder::build,
                    List.of(
                            Field.optional(
                                    "prefix",
                                    "What is put before each name; default nothing.",
                                    Codecs.TEXT,
                                    EnvironmentSource::prefix,
                                    (b, value) -> b.prefix(value)),
                            Field.nested(
                                    "configMapRef",
                                    "A ConfigMap.",
                                    new ObjectForm<>(
                                            EnvironmentSource::builder,
                                            EnvironmentSource.Builder::build,
                                            List.of(Field.optional(
                                                    "name",
                                                    "The name of a ConfigMap.",
                                                    Codecs.text(Schema.subdomain()),
                                                    EnvironmentSource::configMapName,
                                                    (b, value) -> b.configMapName(value))))),
                            Field.nested(
                                    "secretRef",
                                    "A Secret.",
                                    new ObjectForm<>(
                                            EnvironmentSource::builder,
                                            EnvironmentSource.Builder::build,
                                            List.of(Field.optional(
                                                    "name",
                                                    "The name of a Secret of type hcp.io/containers.",
                                                    Codecs.text(Schema.subdomain()),
                                                    EnvironmentSource::secretName,
                                                    (b, value) -> b.secretName(value)))))))
            .describedAs("An object whose entries become environment variables.");

    static final ObjectForm<ListeningPort, ListeningPort.Builder> PORT = new ObjectForm<>(
                    ListeningPort::builder,
                    ListeningPort.Builder::build,
                    List.of(
                            Field.required(
                                    "containerPort",
                                    "Its number.",
                                    Codecs.PORT,
                                    ListeningPort::containerPort,
                                    (b, value) -> b.containerPort(value)),
                            Field.optional(
                                    "name",
                                    "Its name, unique in the pod.",
                                    Codecs.TEXT,
                                    ListeningPort::name,
                                    (b, value) -> b.name(value)),
                            Field.optional(
                                    "protocol",
                                    "Its protocol; default TCP.",
                                    Codecs.oneOf(PortProtocol.values()),
                                    ListeningPort::protocol,
                                    (b, value) -> b.protocol(value))))
            .refusing(PodRefusals.PORT)
            .describedAs("A port at which it listens.");

    static final ObjectForm<HttpProbe, HttpProbe.Builder> HTTP_GET = new ObjectForm<>(
                    HttpProbe::builder,
                    HttpProbe.Builder::build,
                    List.of(
                            Field.required(
                                    "port",
                                    "The number of the port.",
                                    Codecs.PORT,
                                    HttpProbe::port,
                                    (b, value) -> b.port(value)),
                            Field.optional(
                                    "path",
                                    "The path; default /.",
                                    Codecs.TEXT,
                                    HttpProbe::path,
                                    (b, value) -> b.path(value)),
                            Field.optional(
                                    "scheme",
                                    "How to connect; default HTTP.",
                                    Codecs.oneOf(HttpScheme.values()),
                                    HttpProbe::scheme,
                                    (b, value) -> b.scheme(value))))
            .refusing(PodRefusals.PROBE);

    static final ObjectForm<ContainerProbe, ContainerProbe.Builder> PROBE = new ObjectForm<>(
            ContainerProbe::builder,
            ContainerProbe.Builder::build,
            List.of(
                    Field.optional(
                            "httpGet",
                            "A request that has to succeed.",
                            HTTP_GET,
                            ContainerProbe::httpGet,
                            (b, value) -> b.httpGet(value)),
                    Field.nested(
                            "tcpSocket",
                            "A port that has to be open.",
                            new ObjectForm<>(
                                            ContainerProbe::builder,
                                            ContainerProbe.Builder::build,
                                            List.of(Field.optional(
                                                    "port",
                                                    "The number of a port that has to be open.",
                                                    Codecs.PORT,
                                                    ContainerProbe::tcpPort,
                                                    (b, value) -> b.tcpPort(value))))
                                    .refusing(PodRefusals.PROBE)),
                    Field.nested(
                            "exec",
                            "A command that has to succeed.",
                            new ObjectForm<>(
                                    ContainerProbe::builder,
                                    ContainerProbe.Builder::build,
                                    List.of(Field.many(
                                            "command",
                                            "A program that has to succeed, with its arguments.",
                                            CollectionCodecs.list(Codecs.TEXT),
                                            ContainerProbe::command,
                                            (b, all) -> b.command(all))))),
                    Field.optional(
                            "initialDelaySeconds",
                            "The time before the first check; default 0.",
                            Codecs.INTEGER,
                            p -> p.initialDelaySeconds().stream().boxed().findAny(),
                            (b, value) -> b.initialDelaySeconds(value)),
                    Field.optional(
                            "periodSeconds",
                            "The time between checks; default 10.",
                            Codecs.INTEGER,
                            p -> p.periodSeconds().stream().boxed().findAny(),
                            (b, value) -> b.periodSeconds(value)),
                    Field.optional(
                            "timeoutSeconds",
                            "How long a check may take; default 1.",
                            Codecs.INTEGER,
                            p -> p.timeoutSeconds().stream().boxed().findAny(),
                            (b, value) -> b.timeoutSeconds(value)),
                    Field.optional(
                            "failureThreshold",
                            "How many checks in a row have to fail; default 3.",
                            Codecs.INTEGER,
                            p -> p.failureThreshold().stream().boxed().findAny(),
                            (b, value) -> b.failureThreshold(value))));

    static final ObjectForm<ContainerSecurity, ContainerSecurity.Builder> SECURITY = new ObjectForm<>(
                    ContainerSecurity::builder,
                    ContainerSecurity.Builder::build,
                    List.of(
                            Field.optional(
                                    "runAsUser",
                                    "The user, not 0; default that of the pod.",
                                    Codecs.LONG,
                                    p -> p.runAsUser().stream().boxed().findAny(),
                                    (b, value) -> b.runAsUser(value)),
                            Field.optional(
                                    "runAsGroup",
                                    "The group; default that of the pod.",
                                    Codecs.LONG,
                                    p -> p.runAsGroup().stream().boxed().findAny(),
                                    (b, value) -> b.runAsGroup(value)),
                            Field.optional(
                                    "readOnlyRootFilesystem",
                                    "Whether the image's files are read-only; default true.",
                                    Codecs.BOOLEAN,
                                    ContainerSecurity::readOnlyRootFilesystem,
                                    (b, value) -> b.readOnlyRootFilesystem(value)),
                            Field.nested(
                                    "capabilities",
                                    "Capabilities of Linux.",
                                    new ObjectForm<>(
                                            ContainerSecurity::builder,
                                            ContainerSecurity.Builder::build,
                                            List.of(
                                                    Field.many(
                                                            "add",
                                                            "The capabilities that it keeps: NET_BIND_SERVICE, or none.",
                                                            CollectionCodecs.list(Codecs.TEXT),
                                                            ContainerSecurity::addedCapabilities,
                                                            (b, all) -> b.addedCapabilities(all)),
                                                    Field.fixed(
                                                            "drop",
                                                            CollectionCodecs.list(Codecs.TEXT),
                                                            List.of("ALL"),
                                                            PodRefusals.RESTRICTED)))),
                            Field.fixed("privileged", Codecs.BOOLEAN, false, PodRefusals.RESTRICTED),
                            Field.fixed("allowPrivilegeEscalation", Codecs.BOOLEAN, false, PodRefusals.RESTRICTED),
                            Field.fixed("runAsNonRoot", Codecs.BOOLEAN, true, PodRefusals.RESTRICTED),
                            Field.nested(
                                    "seccompProfile",
                                    "The filter of system calls.",
                                    new ObjectForm<>(
                                            ContainerSecurity::builder,
                                            ContainerSecurity.Builder::build,
                                            List.of(Field.fixed(
                                                    "type", Codecs.TEXT, "RuntimeDefault", PodRefusals.RESTRICTED))))))
            .refusing(PodRefusals.SECURITY);

    static final ObjectForm<AdditionalContainer, AdditionalContainer.Builder> CONTAINER = new ObjectForm<>(
                    AdditionalContainer::builder,
                    AdditionalContainer.Builder::build,
                    List.of(
                            Field.required(
                                    "name",
                                    "Its name, unique in the pod.",
                                    Codecs.text(Schema.label(63)),
                                    AdditionalContainer::name,
                                    (b, value) -> b.name(value)),
                            Field.required(
                                    "image",
                                    "The whole name of the image.",
                                    Codecs.TEXT,
                                    AdditionalContainer::image,
                                    (b, value) -> b.image(value)),
                            Field.optional(
                                    "imagePullPolicy",
                                    "When nodes fetch the image; default as in Kubernetes.",
                                    Codecs.oneOf(ImagePullPolicy.values()),
                                    AdditionalContainer::imagePullPolicy,
                                    (b, value) -> b.imagePullPolicy(value)),
                            Field.many(
                                    "command",
                                    "The program; default the entrypoint of the image.",
                                    CollectionCodecs.list(Codecs.TEXT),
                                    AdditionalContainer::command,
                                    (b, all) -> b.command(all)),
                            Field.many(
                                    "args",
                                    "Its arguments; no secrets.",
                                    CollectionCodecs.list(Codecs.TEXT),
                                    AdditionalContainer::args,
                                    (b, all) -> b.args(all)),
                            Field.optional(
                                    "workingDir",
                                    "Its working directory; default that of the image.",
                                    Codecs.TEXT,
                                    AdditionalContainer::workingDir,
                                    (b, value) -> b.workingDir(value)),
                            Field.many(
                                    "env",
                                    "Environment variables.",
                                    CollectionCodecs.list(VARIABLE),
                                    AdditionalContainer::env,
                                    (b, all) -> b.env(all)),
                            Field.many(
                                    "envFrom",
                                    "Objects whose entries become environment variables.",
                                    CollectionCodecs.list(SOURCE),
                                    AdditionalContainer::envFrom,
                                    (b, all) -> b.envFrom(all)),
                            Field.many(
                                    "ports",
                                    "The ports at which it listens.",
                                    CollectionCodecs.list(PORT),
                                    AdditionalContainer::ports,
                                    (b, all) -> b.ports(all)),
                            Field.group(
                                    "resources",
                                    "Requests and limits; default small requests.",
                                    PodForms.RESOURCES,
                                    AdditionalContainer::resources,
                                    (b, value) -> b.resources(value)),
                            Field.many(
                                    "volumeMounts",
                                    "Where it sees additionalVolumes.",
                                    CollectionCodecs.list(VolumeForms.MOUNT),
                                    AdditionalContainer::volumeMounts,
                                    (b, all) -> b.volumeMounts(all)),
                            Field.group(
                                    "securityContext",
                                    "Its user and rights.",
                                    SECURITY,
                                    AdditionalContainer::securityContext,
                                    (b, value) -> b.securityContext(value)),
                            Field.word(
                                    "restartPolicy",
                                    "Always",
                                    "Always for an init container that keeps running beside the others.",
                                    AdditionalContainer::sidecar,
                                    (b, value) -> b.sidecar(value)),
                            Field.optional(
                                    "startupProbe",
                                    "The check that it has started.",
                                    PROBE,
                                    AdditionalContainer::startupProbe,
                                    (b, value) -> b.startupProbe(value)),
                            Field.optional(
                                    "readinessProbe",
                                    "The check that it is ready.",
                                    PROBE,
                                    AdditionalContainer::readinessProbe,
                                    (b, value) -> b.readinessProbe(value)),
                            Field.optional(
                                    "livenessProbe",
                                    "The check that it need not be restarted.",
                                    PROBE,
                                    AdditionalContainer::livenessProbe,
                                    (b, value) -> b.livenessProbe(value))))
            .refusing(PodRefusals.CONTAINER)
            .describedAs("A container of your own.");

    private ContainerForms() {}
}
