package dev.kaptan.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.github.dockerjava.transport.DockerHttpClient;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/** A process that calls an engine as a user without any groups. */
final class UnprivilegedClient {

    private static final String NOBODY = "65534";

    private UnprivilegedClient() {}

    /**
     * Returns the error message that the user sees.
     *
     * @param directory a world-readable directory for copies of the classes, whose own location may
     *     be unreadable
     */
    static String connect(Path directory, Path socket) throws Exception {
        var classes = new ArrayList<String>();
        for (var type :
                List.of(
                        UnprivilegedClient.class,
                        EngineHttpClient.class,
                        UserException.class,
                        DockerHttpClient.class,
                        JsonMapper.class,
                        JsonFactory.class,
                        JsonProperty.class,
                        Nullable.class,
                        Logger.class)) {
            var source = Path.of(URI.create(codeLocation(type)));
            var copy = directory.resolve("classes-" + classes.size());
            Program.of("cp", "-r", source.toString(), copy.toString()).run();
            Program.of("chmod", "-R", "a+rX", copy.toString()).run();
            classes.add(copy.toString());
        }
        var version = java("-version");
        assumeThat(version.succeeded()).as("another user can be had: %s", version).isTrue();
        var path = String.join(File.pathSeparator, classes);
        var requested = java("-cp", path, UnprivilegedClient.class.getName(), socket.toString());
        assertThat(requested.succeeded()).as(requested.toString()).isTrue();
        return requested.lines().getLast();
    }

    private static ProcessResult java(String... arguments) {
        var command =
                new ArrayList<>(
                        List.of(
                                "setpriv",
                                "--reuid=" + NOBODY,
                                "--regid=" + NOBODY,
                                "--clear-groups",
                                Path.of(System.getProperty("java.home"), "bin/java").toString()));
        command.addAll(List.of(arguments));
        return Program.of(command).run();
    }

    private static String codeLocation(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }

    public static void main(String[] arguments) {
        var watchdog = Executors.newSingleThreadScheduledExecutor();
        var address = new EngineAddress("unix://" + arguments[0]);
        try (var http = new EngineHttpClient(address, Duration.ofSeconds(30), 1, watchdog)) {
            http.call("GET", "/info", null);
            System.out.println("it answers");
        } catch (ContainerRuntimeException failure) {
            System.out.println(failure.getMessage());
        } finally {
            watchdog.shutdownNow();
        }
    }
}
