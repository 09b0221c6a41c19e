package dev.kaptan.standalone.platform;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.text.ShellQuoting;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An operating system service, such as a systemd unit, that starts one cluster at boot. */
public interface BootService {

    /**
     * The commands and environment of a boot service.
     *
     * @param pidFile holds the pid of the background process that {@code start} launches
     * @param environmentFile the file for {@code environment}, which may contain passwords
     * @param environment null keeps the saved variables
     */
    record Spec(
            List<String> start,
            List<String> stop,
            Path pidFile,
            Path environmentFile,
            @Nullable Map<String, String> environment) {}

    /** The implementation for hosts without a supported service manager; {@code install} fails. */
    BootService UNSUPPORTED =
            new BootService() {
                @Override
                public @Nullable Path installedAt() {
                    return null;
                }

                @Override
                public List<String> install(Spec spec) {
                    throw unsupported(spec);
                }

                @Override
                public void uninstall() {}

                @Override
                public void expectExit() {}
            };

    /** Returns the file that defines the service, or null if it is not installed. */
    @Nullable Path installedAt() throws IOException;

    /**
     * Installs and enables the service, without starting it.
     *
     * @return warnings for the user
     * @throws UserException if the host has no supported service manager
     */
    List<String> install(Spec spec) throws IOException, InterruptedException;

    /** Removes the service if it is installed. */
    void uninstall() throws IOException, InterruptedException;

    /**
     * Tells the service manager that the cluster is about to be killed, so that it does not restart
     * it.
     */
    void expectExit() throws IOException, InterruptedException;

    /** Returns whether the service is installed with another start command. */
    default boolean hasOtherCommand(List<String> start) throws IOException {
        return false;
    }

    /** Returns whether the service manager currently runs the cluster. */
    default boolean isActive() throws IOException, InterruptedException {
        return false;
    }

    /** Restarts an {@linkplain #isActive active} service, and returns once the cluster is ready. */
    default void restart() throws IOException, InterruptedException {
        throw new IllegalStateException("the service is not active");
    }

    /** Returns the error for a host without a supported service manager. */
    static UserException unsupported(Spec spec) {
        return new UserException(
                "this host does not run systemd: configure its service manager to run: "
                        + spec.start().stream()
                                .map(ShellQuoting::quote)
                                .collect(Collectors.joining(" ")));
    }
}
