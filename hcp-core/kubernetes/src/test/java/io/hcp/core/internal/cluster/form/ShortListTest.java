package io.hcp.core.internal.cluster.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortListTest {
    @Test
    void lists_beyondTheLimit_countTheRest() {
        List<String> all = List.of("a", "b", "c");

        assertThat(ShortList.ofNames(all, 3)).isEqualTo("a, b, c");
        assertThat(ShortList.ofNames(all, 2)).isEqualTo("a, b and 1 more");
        assertThat(ShortList.ofClauses(all, 1)).isEqualTo("a; and 2 more");
    }
}
