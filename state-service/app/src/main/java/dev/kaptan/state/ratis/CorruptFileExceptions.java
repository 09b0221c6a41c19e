package dev.kaptan.state.ratis;

import java.io.IOException;
import java.nio.file.Path;

/** Creates exceptions that name a corrupt file and explain how to recover. */
final class CorruptFileExceptions {

    static final String ADVICE =
            "restore a backup, or remove this member's data and let it join its cluster again";

    private CorruptFileExceptions() {}

    static IOException of(Path file, String reason) {
        return new IOException(file + " is damaged, " + reason + "; " + ADVICE);
    }
}
