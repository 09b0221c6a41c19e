package dev.kaptan.standalone.run.status;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.state.client.StoreEndpoints;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Collects what a process tells the command that has started it. The first error counts. */
public final class StartupReport {
    private final StringBuilder message = new StringBuilder();
    private String error = "";
    private boolean rejected;

    /** Adds text that is empty, or ends with a line break. */
    public StartupReport add(String lines) {
        message.append(lines);
        return this;
    }

    /** Like {@link #add}, for the summary that the report opens with. */
    public void prepend(String lines) {
        message.insert(0, lines);
    }

    public void warn(String warning) {
        add("  Warning: " + warning + "\n");
    }

    /** Fails the command because an option could not be applied. A restart then reverts it. */
    public void reject(String reason) {
        if (error.isEmpty()) {
            error = reason;
            rejected = true;
        }
    }

    /** Fails the command because the cluster has all its options, but does not work. */
    public void fail(String reason) {
        if (error.isEmpty()) {
            error = reason;
        }
    }

    /** Records the store's endpoints for later commands, and then announces the start. */
    public void announce(Path dataDirectory, StoreEndpoints store, boolean servicesWork)
            throws IOException {
        Files.createDirectories(new DataDirectoryLayout(dataDirectory).run());
        new StoreEndpointsFile(dataDirectory).write(store);
        announce(dataDirectory, servicesWork);
    }

    /** Sends the report to the supervisor, and prints it for a start in the foreground. */
    public void announce(Path dataDirectory, boolean servicesWork) {
        new SupervisorClient(new DataDirectoryLayout(dataDirectory))
                .reportReady(
                        new SupervisorClient.Ready(
                                message.toString(), servicesWork, error, rejected));
        System.out.print(message + (error.isEmpty() ? "" : "kaptan: " + error + "\n"));
    }
}
