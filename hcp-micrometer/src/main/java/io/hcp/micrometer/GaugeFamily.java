package io.hcp.micrometer;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gauges of one name, one for each set of tags. An update replaces only the gauges whose tags have changed, so a
 * scrape never misses one that stays. A gap would restart the timer of an alert. Not thread-safe, except for scrapes.
 */
final class GaugeFamily {
    private final MultiGauge gauges;
    private final Map<Tags, DoubleSupplier> values = new ConcurrentHashMap<>();

    GaugeFamily(MultiGauge gauges) {
        this.gauges = gauges;
    }

    /** One gauge. Its value is computed at each scrape. */
    record Row(Tags tags, DoubleSupplier value) {
        static Row of(Tags tags, double value) {
            return new Row(tags, () -> value);
        }
    }

    void show(Stream<Row> rows) {
        Map<Tags, DoubleSupplier> next = rows.collect(Collectors.toMap(Row::tags, Row::value, (first, same) -> first));
        values.putAll(next);
        gauges.register(next.keySet().stream()
                .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(
                        tags,
                        values,
                        all -> all.getOrDefault(tags, () -> Double.NaN).getAsDouble()))
                .toList());
        values.keySet().retainAll(next.keySet());
    }
}
