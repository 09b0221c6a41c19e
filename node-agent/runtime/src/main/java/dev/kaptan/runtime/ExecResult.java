package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;

/** The output and exit code of a command. The caller owns the arrays. */
@SuppressWarnings("ArrayRecordComponent") // never compared; copying would be wasteful
public record ExecResult(int exitCode, byte[] stdout, byte[] stderr) {

    public ExecResult {
        requireNonNull(stdout, "stdout");
        requireNonNull(stderr, "stderr");
    }

    /** Returns both streams as text, stdout first, as shown in the event of a failed probe. */
    public String text() {
        return new String(stdout, StandardCharsets.UTF_8)
                + new String(stderr, StandardCharsets.UTF_8);
    }
}
