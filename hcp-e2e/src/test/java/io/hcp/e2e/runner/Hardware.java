package io.hcp.e2e.runner;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Describes the machine of a result. The processor model matters, because it can double the duration of a scenario. */
final class Hardware {
    private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
    private static final Pattern MODEL = Pattern.compile("(?m)^model name\\h*:\\h*(\\S.*)$");

    private Hardware() {}

    static String ofThisMachine() {
        var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        String cpuInfo = Files.exists(CPU_INFO) ? Checkout.read(CPU_INFO) : "";
        return describe(machine.getAvailableProcessors(), machine.getTotalMemorySize(), cpuInfo);
    }

    /** Omits the model if {@code cpuInfo} names none, as on most arm64 machines. */
    static String describe(int cores, long memoryBytes, String cpuInfo) {
        String model = MODEL.matcher(cpuInfo)
                .results()
                .findFirst()
                .map(found -> found.group(1).replaceAll("\\((R|TM)\\)", "").replaceAll("\\h+", " "))
                .map(name -> " (" + name.strip() + ")")
                .orElse("");
        return "%d cores%s, %d GiB".formatted(cores, model, Math.round(memoryBytes / 0x1p30));
    }
}
