package io.hcp.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.hcp.api.Backend;
import io.hcp.api.ControlPlane;
import io.hcp.api.ControlPlaneStatus;
import io.hcp.api.JoinToken;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.error.Redaction;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.progress.OperationReport;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.ModelCodecs;
import io.hcp.core.internal.spec.form.PlanDocument;
import java.net.ProxySelector;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

class JacksonTest {
    private static final ObjectMapper MAPPER_2 =
            new ObjectMapper().findAndRegisterModules().setDefaultPropertyInclusion(JsonInclude.Include.NON_EMPTY);
    private static final JsonMapper MAPPER_3 = JsonMapper.builder()
            .findAndAddModules()
            .changeDefaultPropertyInclusion(all -> all.withContentInclusion(JsonInclude.Include.NON_EMPTY)
                    .withValueInclusion(JsonInclude.Include.NON_EMPTY))
            .build();

    /** The Jackson versions, each with auto-discovered modules, as frameworks configure them. */
    enum Jackson {
        TWO {
            @Override
            String write(Object value) throws Exception {
                return MAPPER_2.writeValueAsString(value);
            }

            @Override
            <T> T read(Class<T> type, String json) throws Exception {
                return MAPPER_2.readValue(json, type);
            }
        },
        THREE {
            @Override
            String write(Object value) {
                return MAPPER_3.writeValueAsString(value);
            }

            @Override
            <T> T read(Class<T> type, String json) {
                return MAPPER_3.readValue(json, type);
            }
        };

        abstract String write(Object value) throws Exception;

        abstract <T> T read(Class<T> type, String json) throws Exception;
    }

    record Order(String customer, TenantControlPlane tenant) {}

    @ParameterizedTest
    @EnumSource
    void specs_writtenAndRead_areWhatManifestsHas(Jackson jackson) throws Exception {
        String tenant = jackson.write(Samples.TENANT);
        assertThat(tenant).isEqualToIgnoringWhitespace(Documents.toJson(Samples.TENANT));
        assertThat(jackson.read(TenantControlPlane.class, tenant)).isEqualTo(Samples.TENANT);
        String store = jackson.write(Samples.DATA_STORE);
        assertThat(store).isEqualToIgnoringWhitespace(Documents.toJson(DataStoreSchema.DATA_STORE, Samples.DATA_STORE));
        assertThat(jackson.read(DataStore.class, store)).isEqualTo(Samples.DATA_STORE);
        Order order = new Order("jane", Samples.TENANT);
        assertThat(jackson.read(Order.class, jackson.write(order))).isEqualTo(order);
    }

    @ParameterizedTest
    @EnumSource
    void spec_severalProblems_areAllInTheCause(Jackson jackson) {
        String json = """
                {"apiVersion": "hcp.io/v1alpha1", "kind": "TenantControlPlane", "metadata": {"name": "acme"},
                 "spec": {"kubernetes": {"version": 1.36}, "network": {}}, "spec": {"kubernetes": {}, "x": 1}}""";
        assertThat(problems(jackson, json)).containsExactly("DuplicateKey");
        String once = json.substring(0, json.indexOf(", \"spec\": {\"kubernetes\": {}")) + "}";
        assertThat(problems(jackson, once)).containsExactlyInAnyOrder("WrongType", "UnknownField");
    }

    /** JSON allows these characters unescaped, but YAML treats some of them as line breaks. */
    @ParameterizedTest
    @EnumSource
    void spec_unusualCharacters_areKept(Jackson jackson) throws Exception {
        TenantControlPlane odd = Samples.TENANT.withControlPlane(plane ->
                plane.apiServer(server -> server.putExtraArg("v", "a\u2028b \u0085 c \u2029 \ud83d\ude00 \u00e9")));
        assertThat(jackson.read(TenantControlPlane.class, jackson.write(odd))).isEqualTo(odd);
    }

    private static Stream<String> problems(Jackson jackson, String json) {
        Throwable failure = catchThrowable(() -> jackson.read(TenantControlPlane.class, json));
        return failure.getCause() instanceof InvalidSpecException invalid
                ? invalid.problems().stream().map(Problem::code)
                : Stream.empty();
    }

    @ParameterizedTest
    @EnumSource
    void smallTypes_inARequest_areReadFromText(Jackson jackson) throws Exception {
        assertThat(jackson.read(KubernetesVersion.class, "\"1.36.3\"")).isEqualTo(KubernetesVersion.parse("1.36.3"));
        assertThatThrownBy(() -> jackson.read(KubernetesVersion.class, "\"latest\""))
                .hasRootCauseInstanceOf(InvalidSpecException.class);
        KubeconfigRequest request = jackson.read(KubeconfigRequest.class, "{\"user\": \"jane\", \"validFor\": \"1h\"}");
        assertThat(request.user()).isEqualTo("jane");
        assertThat(request.validFor()).isEqualTo(Duration.ofHours(1));
    }

    @ParameterizedTest
    @EnumSource
    void handles_written_haveSpecAndStatusAndNoSecret(Jackson jackson) throws Exception {
        String tenant = jackson.write(Samples.handle(ControlPlane.class));
        assertThat(tenant).contains("\"name\":\"acme\"", "\"status\":{\"ready\":true", "\"etcd\":{\"pid\":7");
        assertThat(jackson.read(TenantControlPlane.class, tenant)).isEqualTo(Samples.TENANT);
        assertThat(jackson.write(Samples.handle(SharedDataStore.class))).contains("\"usedBy\":[\"text\"]");
        assertThat(jackson.write(Samples.handle(Operation.class))).contains("\"steps\":[{\"id\":\"text\"");
    }

    @ParameterizedTest
    @EnumSource
    void plan_written_isWhatPlansHas(Jackson jackson) throws Exception {
        Plan plan = (Plan) Samples.of(Plan.class);
        assertThat(jackson.write(plan)).isEqualToIgnoringWhitespace(PlanDocument.toJson(plan));
    }

    @ParameterizedTest
    @EnumSource
    void errors_written_haveRemedyAndProblemsAndNoStackTrace(Jackson jackson) throws Exception {
        HcpException failure =
                new InvalidSpecException(Problem.of("Required", "spec.kubernetes.version", "", "write it"));
        assertThat(jackson.write(failure))
                .contains("\"kind\":\"INVALID_SPEC\"", "\"remedy\":\"correct", "\"problems\":[{\"code\":\"Required\"")
                .doesNotContain("stackTrace");
    }

    /** Covers the types that a REST controller could return, so it excludes interfaces and the backend SPI. */
    @ParameterizedTest
    @EnumSource
    void everyPublicType_written_hasContent(Jackson jackson) throws Exception {
        List<Class<?>> types = publicTypes();
        assertThat(types).contains(Plan.class, ControlPlaneStatus.class, OperationReport.class, JoinToken.class);
        for (Class<?> type : types) {
            if (!ModelCodecs.ALL.containsKey(type)) {
                assertThat(jackson.write(Samples.of(type))).as(type.getName()).isNotEqualTo("{}");
            }
        }
    }

    private static List<Class<?>> publicTypes() {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackagesOf(Backend.class).stream()
                        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(type ->
                                !type.isInterface() && !type.getSimpleName().equals("Builder"))
                        .filter(type -> !type.isAssignableTo(Throwable.class))
                        .filter(type -> !type.isEquivalentTo(Redaction.class)) // has no instances
                        .filter(type -> !type.isAssignableTo(ProxySelector.class)) // no method returns one
                        .filter(type -> !type.getPackageName().endsWith(".spi"))
                        .<Class<?>>map(JavaClass::reflect)
                        .toList();
    }

    @Test
    void modelClasses_all_haveACodec() {
        assertThat(publicTypes().stream().filter(type -> type.getPackageName().endsWith(".model") && !type.isEnum()))
                .allMatch(ModelCodecs.ALL::containsKey);
    }
}
