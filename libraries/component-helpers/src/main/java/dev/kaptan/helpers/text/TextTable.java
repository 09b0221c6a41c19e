package dev.kaptan.helpers.text;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Formats a table as kubectl does: each column is as wide as its widest cell, with three spaces
 * between columns.
 */
public final class TextTable {

    private static final int GAP = 3;

    private TextTable() {}

    /** Formats the rows. Each must have as many cells as the first, which is the header. */
    public static List<String> of(List<List<String>> rows) {
        var widths =
                IntStream.range(0, rows.getFirst().size())
                        .map(column -> width(rows, column) + GAP)
                        .toArray();
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }

    private static String line(List<String> row, int[] widths) {
        return IntStream.range(0, row.size())
                .mapToObj(column ->
                        row.get(column) + " ".repeat(widths[column] - row.get(column).length()))
                .collect(Collectors.joining())
                .stripTrailing();
    }
}
