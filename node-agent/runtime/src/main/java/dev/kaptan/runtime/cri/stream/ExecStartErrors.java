package dev.kaptan.runtime.cri.stream;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** Finds out from the words of runc or crun why a command could not be started. */
public final class ExecStartErrors {
    private ExecStartErrors() {}

    /** As a shell ends in that case: 127, 126, or null if it was something else. */
    public static @Nullable Integer exitCode(String words) {
        String text = words.toLowerCase(Locale.ROOT);
        if (text.contains("no such file or directory") || text.contains("executable file")) {
            return 127;
        }
        return text.contains("permission denied") ? 126 : null;
    }
}
