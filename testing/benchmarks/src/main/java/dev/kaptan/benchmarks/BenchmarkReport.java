package dev.kaptan.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Benchmark results as a table. */
public final class BenchmarkReport {

    private final List<String> columns;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<BenchmarkReport> extraTables = new ArrayList<>();

    private BenchmarkReport(List<String> columns) {
        this.columns = columns;
    }

    public static BenchmarkReport of(String... columns) {
        return new BenchmarkReport(List.of(columns));
    }

    public BenchmarkReport row(Object... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException(
                    cells.length + " cells for " + columns.size() + " columns");
        }
        var row = new ArrayList<String>();
        for (Object cell : cells) {
            row.add(cell.toString());
        }
        rows.add(row);
        return this;
    }

    /**
     * Adds a row with a metric's values for {@code own} and for {@code others}, and their ratio.
     */
    public <T> BenchmarkReport compare(
            String what, List<T> own, List<T> others, ToDoubleFunction<T> metric, int decimals) {
        return row(
                what,
                MeasurementSample.of(own, metric).summary(decimals),
                MeasurementSample.of(others, metric).summary(decimals),
                MeasurementSample.ratio(own, others, metric).summary());
    }

    /** Appends another table. */
    public void addTable(BenchmarkReport other) {
        extraTables.add(other);
    }

    /** Renders the report as one or more Markdown tables. */
    public String markdown() {
        var text = new StringBuilder();
        append(text, columns);
        append(text, columns.stream().map(column -> "---").toList());
        rows.forEach(row -> append(text, row));
        extraTables.forEach(other -> text.append('\n').append(other.markdown()));
        return text.toString();
    }

    private static void append(StringBuilder text, List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}
