package dev.kaptan.runtime.cri.stream;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** Classifies the runc and crun error messages for commands that could not be started. */
final class ExecStartErrors {
    private ExecStartErrors() {}

    /**
     * Maps an error message to a shell exit code: 127 (not found), 126 (permission denied), or null
     * for other errors.
     */
    static @Nullable Integer exitCode(String message) {
        String text = message.toLowerCase(Locale.ROOT);
        if (text.contains("no such file or directory") || text.contains("executable file")) {
            return 127;
        }
        return text.contains("permission denied") ? 126 : null;
    }
}
