package dev.kaptan.state.ratis;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Creates the exception that names a corrupt file and explains how to recover. No data is ever
 * served from such a file.
 */
final class CorruptFileExceptions {

    static final String ADVICE =
            "restore a backup, or remove this member's data and let it join its cluster again";

    private CorruptFileExceptions() {}

    static IOException of(Path file, String reason) {
        return new IOException(file + " is damaged, " + reason + "; " + ADVICE);
    }
}
