package dev.kaptan.standalone.engine;

import dev.kaptan.runtime.embedded.EngineUpdater;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Tells the user of newer packages for the embedded engine. */
public final class EngineNotices {
    private EngineNotices() {}

    /** Returns a startup notice if the last check found newer packages, or else an empty string. */
    public static String notice(Path dataDirectory) throws IOException {
        var newer = new EngineUpdater(EngineSelector.directory(dataDirectory)).available();
        return newer.isEmpty()
                ? ""
                : "Newer engine packages are available (%s): run kaptan engine update to install them without stopping containers.%n"
                        .formatted(String.join(", ", newer));
    }

    /** Checks the host's package lists, and returns a notice if they have newer packages. */
    public static Optional<String> pendingUpdate(Path dataDirectory) throws IOException {
        var updates = new EngineUpdater(EngineSelector.directory(dataDirectory));
        return updates.hasPackages() && updates.check()
                ? Optional.of(notice(dataDirectory).strip()).filter(text -> !text.isEmpty())
                : Optional.empty();
    }
}
