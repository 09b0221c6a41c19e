package dev.kaptan.state.ratis;

import java.io.IOException;
import java.nio.file.Path;

/** Creates exceptions that name a corrupt file and explain how to recover. */
final class CorruptFileExceptions {

    static final String ADVICE = "keep these files, and restore a backup";

    private CorruptFileExceptions() {}

    static IOException of(Path file, String reason) {
        return new IOException(file + " is damaged, " + reason + "; " + ADVICE);
    }
}
