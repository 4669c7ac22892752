package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.core.fixture.Goldens;
import io.hcp.core.internal.spec.codec.ImmutableField;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.rules.MoveRules;
import io.hcp.core.internal.yaml.PortableYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstalledObjectsTest {
    @Test
    void roles_yaml_areTheGolden() {
        StringBuilder yaml = new StringBuilder();
        Roles.all().forEach(object -> yaml.append("---\n").append(PortableYaml.write(object.tree())));
        Goldens.assertMatches(InstalledObjectsTest.class, "roles", yaml.toString());
    }

    @Test
    void schema_everyField_isDescribedInOneLine() {
        List<String> without = new ArrayList<>();
        undescribed(TenantCrd.schema().tree(), "", without);

        undescribed(DataStoreCrd.schema().tree(), "", without);

        assertThat(without)
                .as("fields without a description of one line")
                .containsExactly("metadata", "metadata.name", "metadata", "metadata.name");
    }

    private static void undescribed(Map<?, ?> schema, String path, List<String> found) {
        Object text = schema.get("description");
        if (!(text instanceof String description) || description.isBlank() || description.contains("\n")) {
            found.add(path);
        }
        if (schema.get("properties") instanceof Map<?, ?> fields) {
            fields.forEach((name, field) ->
                    undescribed((Map<?, ?>) field, path.isEmpty() ? "" + name : path + "." + name, found));
        }
        if (schema.get("items") instanceof Map<?, ?> items && items.containsKey("properties")) {
            undescribed(items, path + "[]", found);
        }
    }

    @Test
    void schema_whatCannotBeChanged_hasATransitionRule() {
        List<String> immutable = TenantSchema.TENANT.immutableFields().stream()
                .map(ImmutableField::path)
                .toList();
        // The rule for the datastore's name needs the status, so it is at the root. MoveRuleIT tests it.
        assertThat(TenantCrd.schema().tree().get("x-kubernetes-validations"))
                .asString()
                .contains("dataStore.name is immutable");
        for (String path : immutable.stream()
                .filter(field -> !field.equals(MoveRules.NAME))
                .toList()) {
            TenantCrd.schema().at(path, field -> {
                assertThat(field.tree().get("x-kubernetes-validations"))
                        .as(path)
                        .asString()
                        .contains("oldSelf");
                return field;
            });
        }
        assertThat(immutable).hasSize(10);
        assertThat(TenantCrd.schema().tree().get("x-kubernetes-validations"))
                .asString()
                .contains("keep or raise dataStore.etcd.storage.size");
        assertThat(DataStoreSchema.DATA_STORE.immutableFields())
                .as("ManagedEtcdSpec and DataStoreCrd keep only this field of a DataStore")
                .extracting(ImmutableField::path)
                .containsExactly("spec.managedEtcd.storage.storageClassName");
        assertThat(DataStoreCrd.schema().tree().toString()).contains("oldSelf.?storage.?storageClassName");
    }

    @Test
    void at_unknownField_isRejected() {
        assertThatThrownBy(() -> TenantCrd.schema().at("spec.pki.colour", field -> field))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("colour");
    }
}
