package io.hcp.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HardwareTest {
    private static final long MEMORY = 25_300_000_000L;

    @Test
    void describe_withAModelName_namesItOnce() {
        String core = "model\t\t: 85\nmodel name\t: Intel(R) Xeon(R) CPU   @ 2.00GHz \nstepping\t: 4\n\n";

        assertThat(Hardware.describe(2, MEMORY, core.repeat(2)))
                .isEqualTo("2 cores (Intel Xeon CPU @ 2.00GHz), 24 GiB");
    }

    @Test
    void describe_withoutAModelName_givesCoresAndMemory() {
        assertThat(Hardware.describe(2, MEMORY, "processor\t: 0\nCPU part\t: 0xd0c\n"))
                .isEqualTo("2 cores, 24 GiB");
    }
}
