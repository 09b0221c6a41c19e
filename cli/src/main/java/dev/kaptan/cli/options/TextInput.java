package dev.kaptan.cli.options;

import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Path;

/** A small file that an argument names, where {@code -} is the standard input. */
public record TextInput(Path file) {

    public static final String STANDARD = "-";

    private boolean isStandard() {
        return file.toString().equals(STANDARD);
    }

    /** Returns what messages call it. */
    public String name() {
        return isStandard() ? "stdin" : file.toString();
    }

    public String read() throws IOException {
        return isStandard()
                ? FileLimit.SETTINGS.readString(System.in, name())
                : FileLimit.SETTINGS.readString(file);
    }
}
