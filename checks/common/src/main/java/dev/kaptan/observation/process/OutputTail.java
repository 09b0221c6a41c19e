package dev.kaptan.observation.process;

import dev.kaptan.api.engine.explain.TerminalSanitizer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The end of what processes have printed. Thread-safe. */
public final class OutputTail {

    private static final int MAX_BYTES = 16 * 1024;

    private static final int SHOWN_LINES = 10;
    private static final int SHOWN_ERRORS = 3;
    private static final int SHOWN_LINE_LENGTH = 300;

    private byte[] tail = {};

    public OutputTail() {}

    /** Returns as much of a text's end as fits into a message. */
    public static String lastLines(String text) {
        var lines = text.lines().toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - SHOWN_LINES))
                .map(line ->
                        "  | "
                                + (line.length() <= SHOWN_LINE_LENGTH
                                        ? line
                                        : line.substring(0, SHOWN_LINE_LENGTH) + "..."))
                .collect(Collectors.joining("\n"));
    }

    /**
     * Like {@link #lastLines}, for the last few lines that mention an error; empty if none does.
     */
    public static String lastErrors(String text) {
        var errors =
                text.lines()
                        .filter(line -> line.toLowerCase(Locale.ROOT).contains("error"))
                        .toList();
        return lastLines(
                String.join(
                        "\n",
                        errors.subList(Math.max(0, errors.size() - SHOWN_ERRORS), errors.size())));
    }

    /** Reads a stream to its end. */
    public void consume(InputStream output) {
        var buffer = new byte[MAX_BYTES];
        try (output) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                append(buffer, count);
            }
        } catch (IOException killed) {
            // Killing a process closes its output.
        }
    }

    private synchronized void append(byte[] bytes, int count) {
        int kept = Math.min(tail.length, MAX_BYTES - count);
        var joined = Arrays.copyOfRange(tail, tail.length - kept, tail.length + count);
        System.arraycopy(bytes, 0, joined, kept, count);
        tail = joined;
    }

    /** Returns the lines, without colors and other control characters. */
    public synchronized String text() {
        var lines =
                new String(tail, StandardCharsets.UTF_8)
                        .replaceAll("\\e\\[[0-9;]*m", "")
                        .replace('\t', ' ')
                        .lines()
                        .toList();
        return lines.stream()
                .skip(tail.length == MAX_BYTES && lines.size() > 1 ? 1 : 0)
                .map(TerminalSanitizer::of)
                .collect(Collectors.joining("\n"));
    }
}
