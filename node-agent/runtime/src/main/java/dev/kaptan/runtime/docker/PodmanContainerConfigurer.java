package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.HostConfig;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.ContainerDefaults;
import dev.kaptan.runtime.adapter.SeccompProfileFiles;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Changes a create request where Podman's Docker API would give the container something else than
 * Docker does, and rejects what that API would silently ignore. Checked against Podman 5.8.
 */
final class PodmanContainerConfigurer {

    /** Podman converts each mount to a line of comma-separated values. */
    private static final Pattern UNSUPPORTED_IN_PATHS = Pattern.compile("[,\"\\r\\n]");

    private static final String SECCOMP = "seccomp=";

    private final SeccompProfileFiles profiles =
            new SeccompProfileFiles(Path.of(System.getProperty("java.io.tmpdir")));

    /** Podman starts every container with its default OCI runtime. */
    static void requireDefaultRuntime(String handler, JsonNode info) {
        var only = info.path("DefaultRuntime").asText();
        if (!handler.equals(only)) {
            throw rejection(
                    "Podman's API cannot select the runtime %s: it runs every container with %s"
                            .formatted(handler, only));
        }
    }

    /** By default, Podman allows no pings, and its /dev/shm is smaller. */
    static void adjustSandbox(HostConfig config, SandboxSpec spec) {
        config.withSysctls(ContainerDefaults.sysctls(spec))
                .withShmSize(spec.hostIpc() ? null : 64L << 20);
    }

    /** Changes the request, and returns what {@code send} returns for it. */
    String create(
            CreateContainerCmd command,
            InspectContainerResponse sandbox,
            ContainerSpec spec,
            Supplier<String> send) {
        spec.mounts().forEach(PodmanContainerConfigurer::check);
        // Docker takes the host name from the network's container, and limits no processes.
        var config =
                command.getHostConfig()
                        .withUtSMode("container:" + sandbox.getId())
                        .withPidsLimit(-1L);
        var environment = new ArrayList<>(List.of("HOSTNAME=" + sandbox.getConfig().getHostName()));
        environment.addAll(List.of(command.getEnv())); // the last value of a name counts
        command.withEnv(environment);
        var options = new ArrayList<>(DockerSecurityOptions.options(spec.security()));

        return profiles.withProfileFile(
                spec.security().seccompProfile(),
                file -> {
                    if (file != null) {
                        options.removeIf(option -> option.startsWith(SECCOMP));
                        options.add(SECCOMP + file);
                    }
                    config.withSecurityOpts(options);
                    return send.get();
                });
    }

    private static void check(Mount mount) {
        for (var path : List.of(mount.hostPath(), mount.containerPath())) {
            if (UNSUPPORTED_IN_PATHS.matcher(path).find()) {
                throw rejection(
                        "Podman cannot mount a path with a comma, a quotation mark or a line"
                                + " break: "
                                + path);
            }
        }
        if (Files.notExists(Path.of(mount.hostPath()))) { // Podman would create a directory
            throw rejection("bind source path does not exist: " + mount.hostPath());
        }
    }

    private static ContainerRuntimeException rejection(String message) {
        return ContainerRuntimeException.of(ContainerRuntimeException.Kind.CREATE, message);
    }
}
