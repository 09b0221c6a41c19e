package dev.kaptan.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** What was measured, as a table. */
public final class BenchmarkReport {

    private final List<String> columns;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<BenchmarkReport> further = new ArrayList<>();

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
     * Adds a row of a figure of rounds that were run in turn, and of how many times the second the
     * first is.
     */
    public <T> BenchmarkReport compare(
            String what, List<T> own, List<T> others, ToDoubleFunction<T> figure, int decimals) {
        return row(
                what,
                MeasurementSample.of(own, figure).summary(decimals),
                MeasurementSample.of(others, figure).summary(decimals),
                MeasurementSample.ofRatios(own, others, figure).summary(2));
    }

    /** Lets another table follow. */
    public void followedBy(BenchmarkReport other) {
        further.add(other);
    }

    /** A Markdown table, or several. */
    String markdown() {
        var text = new StringBuilder();
        append(text, columns);
        append(text, columns.stream().map(column -> "---").toList());
        rows.forEach(row -> append(text, row));
        further.forEach(other -> text.append('\n').append(other.markdown()));
        return text.toString();
    }

    private static void append(StringBuilder text, List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}
