package dev.kaptan.standalone.engine;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the engine that the {@code docker} command would use. Docker Desktop, Colima, Rancher
 * Desktop and OrbStack select theirs through a <a
 * href="https://docs.docker.com/engine/manage-resources/contexts/">context</a>.
 *
 * @param defaultSocket the socket of the context {@code default}
 */
public record DockerEndpointFinder(Map<String, String> environment, Path home, Path defaultSocket) {

    private static final String DEFAULT_CONTEXT = "default";

    /** Returns a finder for this process's environment. */
    public static DockerEndpointFinder current() {
        return new DockerEndpointFinder(
                System.getenv(), UserDirectories.home(), Path.of(DockerSettings.DEFAULT_SOCKET));
    }

    /**
     * Returns the engine's address, or null for the default socket.
     *
     * @throws UserException if the selected context is missing or malformed
     */
    public @Nullable String find() {
        if (!variable("DOCKER_HOST").isEmpty()) {
            return variable("DOCKER_HOST");
        }
        var config = configFile();
        var context = variable("DOCKER_CONTEXT");
        if (context.isEmpty() && config.toFile().length() > 0 && Files.isReadable(config)) {
            context = Json.text(read(config), "currentContext");
        }
        if (context.isEmpty() || context.equals(DEFAULT_CONTEXT)) {
            return Files.exists(defaultSocket) ? null : podman();
        }
        var file =
                config.resolveSibling("contexts/meta")
                        .resolve(Sha256.hex(context))
                        .resolve("meta.json");
        var host = Files.exists(file) ? Json.text(read(file), "Endpoints", "docker", "Host") : "";
        if (host.isEmpty()) {
            throw new UserException(
                    "the Docker context '%s' does not exist: select another with docker context use"
                            .formatted(context));
        }
        return host;
    }

    /** Like {@link #find}, but also names the default socket. */
    public String address() {
        return Objects.requireNonNullElse(find(), DockerSettings.DEFAULT_HOST);
    }

    /**
     * Returns the file of the {@code docker} command's settings and logins, which may not exist.
     */
    public Path configFile() {
        return variable("DOCKER_CONFIG").isEmpty()
                ? home.resolve(".docker/config.json")
                : Path.of(variable("DOCKER_CONFIG"), "config.json");
    }

    /** Podman creates no context, neither for a user on Linux nor for its VM on macOS. */
    private @Nullable String podman() {
        return Stream.of(
                        Path.of(variable("XDG_RUNTIME_DIR"), "podman/podman.sock"),
                        Path.of(variable("TMPDIR"), "podman/podman-machine-default-api.sock"))
                .filter(socket -> socket.isAbsolute() && Files.exists(socket))
                .map(socket -> "unix://" + socket)
                .findFirst()
                .orElse(null);
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private static JsonNode read(Path file) {
        try {
            return Json.parse(FileLimit.SETTINGS.readBytes(file));
        } catch (IOException | RuntimeException e) {
            throw new UserException(
                    "cannot read Docker's settings in %s: %s"
                            .formatted(file, FileErrors.message(e)),
                    e);
        }
    }
}
