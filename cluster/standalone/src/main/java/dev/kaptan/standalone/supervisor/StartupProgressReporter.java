package dev.kaptan.standalone.supervisor;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.nio.file.Path;

/** Reports startup progress, which {@code kaptan up} shows while it waits. */
public record StartupProgressReporter(Path dataDirectory) {

    public void report(String step) {
        new SupervisorClient(new DataDirectoryLayout(dataDirectory)).reportProgress(step);
    }
}
