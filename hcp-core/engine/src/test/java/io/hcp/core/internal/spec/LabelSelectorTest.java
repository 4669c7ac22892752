package io.hcp.core.internal.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.InvalidSpecException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSelectorTest {
    private static final Map<String, String> LABELS = Map.of("tier", "gold", "example.com/team", "a", "empty", "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                               | true
            tier=gold                        | true
            tier == gold , example.com/team  | true
            tier=gold,example.com/team=b     | false
            tier!=gold                       | false
            missing!=gold                    | true
            empty=                           | true
            missing=                         | false
            tier in (silver, gold),!trial    | true
            tier notin (silver,gold)         | false
            missing notin (gold)             | true
            missing in (gold)                | false
            !tier                            | false
            """)
    void matches_asKubectlDoes(String selector, boolean expected) {
        assertThat(LabelSelector.parse(selector).matches(LABELS)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=b,", "=b", "a=b=c", "a in b", "a in (b", "a b", "a=b c", "a=*", "-a", "a in (b c)"})
    void parse_malformed_hasTheSyntaxAsRemedy(String selector) {
        assertThatThrownBy(() -> LabelSelector.parse(selector))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("key in (a,b)");
    }

    @Test
    void requiredLabels_areOnlyTheEqualities() {
        assertThat(LabelSelector.parse("a=b,c!=d,e in (f),g in (h,i),j").requiredLabels())
                .isEqualTo(Map.of("a", "b", "e", "f"));
    }
}
