package dev.kaptan.agent.host;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.builtin.BuiltInImage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A container on the host network that runs the host's programs as root. It starts with the first
 * command, and idles until {@link #close}. Not thread-safe.
 */
final class HelperContainer implements AutoCloseable {

    /** The directories that hold programs and their libraries, on any distribution. */
    private static final List<String> PROGRAM_DIRECTORIES =
            List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc");

    /** What the container may do, besides running the host's programs. */
    record Privileges(List<Mount> mounts, List<String> capabilities, boolean hostPid) {}

    private final ContainerRuntime runtime;
    private final PodIdentity identity;
    private final Privileges spec;
    private @Nullable String id;

    /**
     * @param name unique on the engine
     */
    HelperContainer(ContainerRuntime runtime, String name, Privileges spec) {
        this.runtime = runtime;
        this.identity = new PodIdentity("kube-system", "host-access", "host-access-" + name);
        this.spec = spec;
    }

    /**
     * Goes on with the container of an earlier agent, if it still runs, instead of replacing it.
     */
    void adopt() throws IOException {
        if (id == null) {
            id =
                    call(() ->
                                    containers()
                                            .filter(each ->
                                                    each.state() instanceof ContainerState.Running)
                                            .map(Container::id)
                                            .findAny())
                            .orElse(null);
        }
    }

    ExecResult exec(List<String> command, Duration timeout) throws IOException {
        return call(() -> runtime.exec(ensure(), command, timeout));
    }

    /** Returns the ID of its first process on the host. */
    long pid() throws IOException {
        return call(
                        () -> {
                            var pid = runtime.pid(ensure());
                            if (pid == null) { // as after a restart of the engine
                                id = null;
                                pid = runtime.pid(ensure());
                            }
                            return Optional.ofNullable(pid);
                        })
                .orElseThrow(() -> new IOException("the helper container has exited"));
    }

    private <T> T call(Supplier<T> action) throws IOException {
        try {
            return action.get();
        } catch (ContainerRuntimeException e) {
            id = null;
            throw new IOException(e.getMessage(), e);
        }
    }

    private String ensure() {
        var known = id;
        if (known == null) {
            close(); // removes leftovers of a crash
            known = start();
            id = known;
        }
        return known;
    }

    private String start() {
        var sandbox =
                runtime.runSandbox(
                        new SandboxSpec(
                                identity,
                                0,
                                null,
                                true,
                                spec.hostPid(),
                                false,
                                false,
                                false,
                                List.of(),
                                null,
                                Map.of(),
                                Map.of(),
                                null,
                                false));
        var reference = BuiltInImage.PAUSE.reference();
        var image = runtime.image(reference);
        if (image == null) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.IMAGE_NOT_FOUND,
                    "the image " + reference + " is missing");
        }
        var created =
                runtime.createContainer(
                        sandbox,
                        new ContainerSpec(
                                identity,
                                "host",
                                0,
                                image.id(),
                                reference,
                                null,
                                null,
                                List.of(),
                                null,
                                mounts(),
                                ContainerResources.bestEffort(),
                                security(),
                                false,
                                false,
                                false,
                                null,
                                Map.of(),
                                null,
                                List.of()));
        runtime.startContainer(created);
        return created;
    }

    private List<Mount> mounts() {
        var programs =
                PROGRAM_DIRECTORIES.stream()
                        .filter(directory -> Files.exists(Path.of(directory)))
                        .map(directory -> Mount.readOnly(directory, directory));
        return Stream.concat(programs, spec.mounts().stream()).toList();
    }

    /** The engine's AppArmor profile forbids mounts. */
    private SecurityContext security() {
        return new SecurityContext(
                0L,
                0L,
                List.of(),
                false,
                false,
                spec.capabilities(),
                List.of(),
                false,
                null,
                spec.capabilities().contains("SYS_ADMIN") ? "unconfined" : null,
                null,
                false,
                false);
    }

    private Stream<Container> containers() {
        return runtime.containers().stream().filter(each -> each.pod().equals(identity));
    }

    /** Removes the container, also that of an earlier agent. Another command starts a new one. */
    @Override
    public void close() {
        id = null;
        for (var each : containers().toList()) {
            runtime.stopContainer(each.id(), Duration.ZERO);
            runtime.removeContainer(each.id());
        }
        for (var sandbox : runtime.sandboxes()) {
            if (sandbox.pod().equals(identity)) {
                runtime.stopSandbox(sandbox.id());
                runtime.removeSandbox(sandbox.id());
            }
        }
    }
}
