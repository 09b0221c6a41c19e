package dev.kaptan.standalone.supervisor;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;

/**
 * The file that marks a cluster as paused. It survives a crash, so that the next start unpauses the
 * containers.
 */
public record PauseMarker(DataDirectoryLayout layout) {

    public boolean exists() {
        return Files.exists(layout.paused());
    }

    /** Returns whether the marker file contains this process's pid. */
    public boolean isPaused(ProcessHandle process) {
        try {
            return Files.readString(layout.paused()).equals(Long.toString(process.pid()));
        } catch (IOException missing) {
            return false;
        }
    }

    public void write(ProcessHandle process) throws IOException {
        Files.writeString(layout.paused(), Long.toString(process.pid()));
    }

    public void delete() throws IOException {
        Files.deleteIfExists(layout.paused());
    }
}
