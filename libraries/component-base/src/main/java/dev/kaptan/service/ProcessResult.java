package dev.kaptan.service;

import java.util.List;

/**
 * How a {@link Program} has ended.
 *
 * @param exitCode as in a shell, 127 if it did not start, and 124 after its timeout
 * @param lines standard output and standard error, interleaved
 */
public record ProcessResult(int exitCode, List<String> lines) {

    public ProcessResult {
        lines = List.copyOf(lines);
    }

    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns the lines as one text. */
    public String output() {
        return String.join("\n", lines);
    }

    /** Returns the line that explains a failure: apt's first error, otherwise the last line. */
    public String reason() {
        return lines.stream()
                .filter(line -> line.startsWith("E: "))
                .map(line -> line.substring("E: ".length()).strip())
                .findFirst()
                .orElse(lines.isEmpty() ? "exit code " + exitCode : lines.getLast());
    }
}
