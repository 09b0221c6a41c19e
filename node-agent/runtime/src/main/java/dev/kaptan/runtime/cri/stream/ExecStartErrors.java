package dev.kaptan.runtime.cri.stream;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** Classifies the runc and crun error messages for commands that could not be started. */
public final class ExecStartErrors {
    private ExecStartErrors() {}

    /** Returns the exit code that a shell would use: 127, 126, or null for any other error. */
    public static @Nullable Integer exitCode(String message) {
        String text = message.toLowerCase(Locale.ROOT);
        if (text.contains("no such file or directory") || text.contains("executable file")) {
            return 127;
        }
        return text.contains("permission denied") ? 126 : null;
    }
}
