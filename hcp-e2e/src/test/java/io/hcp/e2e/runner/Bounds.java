package io.hcp.e2e.runner;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/** Reads {@code hcp-e2e/bounds.properties}, which has the bounds, goals and baselines of all scenarios. */
public final class Bounds {
    private static final Properties VALUES = read();

    private Bounds() {}

    /** Returns the number with this key, which has the form {@code SCENARIO.NAME}. */
    public static double of(String key) {
        String value = VALUES.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("hcp-e2e/bounds.properties has no key " + key);
        }
        return Double.parseDouble(value);
    }

    /** Returns a bound that is a whole number. */
    public static int count(String key) {
        return (int) of(key);
    }

    /** Returns a bound that is given in seconds. */
    public static Duration seconds(String key) {
        return Duration.ofSeconds(count(key));
    }

    /** Returns the entries of a scenario as sorted {@code NAME=VALUE} texts. */
    static List<String> ofScenario(String scenario) {
        return VALUES.stringPropertyNames().stream()
                .filter(key -> key.startsWith(scenario + "."))
                .sorted()
                .map(key -> key.substring(scenario.length() + 1) + "=" + VALUES.getProperty(key))
                .toList();
    }

    private static Properties read() {
        try (Reader file = Files.newBufferedReader(Checkout.TOP.resolve("hcp-e2e/bounds.properties"))) {
            Properties values = new Properties();
            values.load(file);
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
