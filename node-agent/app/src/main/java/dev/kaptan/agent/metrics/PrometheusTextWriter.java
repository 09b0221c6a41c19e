package dev.kaptan.agent.metrics;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** Writes the Prometheus text format, with sample timestamps. */
final class PrometheusTextWriter {

    private final StringBuilder text = new StringBuilder();

    /** Writes the TYPE line of a metric; its samples follow. */
    void header(String name, String type) {
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /**
     * Writes one sample.
     *
     * @param labels the formatted labels, or an empty string
     * @param at the sample's timestamp, or null to use the time of the scrape
     */
    void sample(String name, String labels, double value, @Nullable Instant at) {
        text.append(name).append(labels).append(' ').append(value);
        if (at != null) {
            text.append(' ').append(at.toEpochMilli());
        }
        text.append('\n');
    }

    /**
     * Formats labels in braces.
     *
     * @param pairs alternating names and values
     */
    static String labels(String... pairs) {
        var labels = new StringBuilder("{");
        for (int i = 0; i < pairs.length; i += 2) {
            labels.append(i == 0 ? "" : ",").append(pairs[i]).append("=\"");
            labels.append(escaped(pairs[i + 1])).append('"');
        }
        return labels.append('}').toString();
    }

    /**
     * Escapes a label value. Values such as network interface names are controlled by containers.
     */
    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
