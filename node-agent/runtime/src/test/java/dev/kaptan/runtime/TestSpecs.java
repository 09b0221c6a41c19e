package dev.kaptan.runtime;

import dev.kaptan.runtime.adapter.ImageReference;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Builds Pod identities and container specs for tests. */
public final class TestSpecs {

    public static final String BUSYBOX = "busybox:1.36";

    private TestSpecs() {}

    public static PodIdentity pod(String name) {
        return new PodIdentity("default", name, UUID.randomUUID().toString());
    }

    public static ContainerSpec container(PodIdentity pod, Image image, List<String> command) {
        return container(pod, "main", 0, image, command);
    }

    public static ContainerSpec container(
            PodIdentity pod, String name, int attempt, Image image, List<String> command) {
        return new ContainerSpec(
                pod,
                name,
                attempt,
                image.id(),
                BUSYBOX,
                command,
                null,
                List.of(),
                null,
                List.of(),
                ContainerResources.bestEffort(),
                SecurityContext.plain(),
                false,
                false,
                false,
                null,
                Map.of("restarts", Integer.toString(attempt)),
                null,
                List.of());
    }

    public static ContainerSpec with(ContainerSpec spec, SecurityContext security) {
        return new ContainerSpec(
                spec.pod(),
                spec.name(),
                spec.attempt(),
                spec.imageId(),
                spec.imageReference(),
                spec.command(),
                spec.args(),
                spec.env(),
                spec.workingDir(),
                spec.mounts(),
                spec.resources(),
                security,
                spec.stdin(),
                spec.stdinOnce(),
                spec.tty(),
                spec.stopSignal(),
                spec.labels(),
                null,
                List.of());
    }

    public static ContainerSpec with(ContainerSpec spec, ContainerResources resources) {
        return new ContainerSpec(
                spec.pod(),
                spec.name(),
                spec.attempt(),
                spec.imageId(),
                spec.imageReference(),
                spec.command(),
                spec.args(),
                spec.env(),
                spec.workingDir(),
                spec.mounts(),
                resources,
                spec.security(),
                spec.stdin(),
                spec.stdinOnce(),
                spec.tty(),
                spec.stopSignal(),
                spec.labels(),
                null,
                List.of());
    }

    public static ContainerSpec with(ContainerSpec spec, List<Mount> mounts) {
        return new ContainerSpec(
                spec.pod(),
                spec.name(),
                spec.attempt(),
                spec.imageId(),
                spec.imageReference(),
                spec.command(),
                spec.args(),
                spec.env(),
                spec.workingDir(),
                mounts,
                spec.resources(),
                spec.security(),
                spec.stdin(),
                spec.stdinOnce(),
                spec.tty(),
                spec.stopSignal(),
                spec.labels(),
                null,
                List.of());
    }

    public static ContainerSpec interactive(ContainerSpec spec, boolean tty) {
        return withStdin(spec, true, tty);
    }

    /** Returns the spec with a stdin that stays open after a client has detached. */
    public static ContainerSpec withOpenStdin(ContainerSpec spec) {
        return withStdin(spec, false, false);
    }

    private static ContainerSpec withStdin(ContainerSpec spec, boolean once, boolean tty) {
        return new ContainerSpec(
                spec.pod(),
                spec.name(),
                spec.attempt(),
                spec.imageId(),
                spec.imageReference(),
                spec.command(),
                spec.args(),
                spec.env(),
                spec.workingDir(),
                spec.mounts(),
                spec.resources(),
                spec.security(),
                true,
                once,
                tty,
                spec.stopSignal(),
                spec.labels(),
                null,
                List.of());
    }

    public static SandboxSpec withRuntimeHandler(PodIdentity pod, String handler) {
        return isolated(pod, handler, false);
    }

    public static SandboxSpec withUserNamespace(PodIdentity pod) {
        return isolated(pod, null, true);
    }

    private static SandboxSpec isolated(
            PodIdentity pod, @Nullable String handler, boolean userNamespace) {
        return new SandboxSpec(
                pod,
                0,
                null,
                false,
                false,
                false,
                false,
                false,
                List.of(),
                null,
                Map.of(),
                Map.of(),
                handler,
                userNamespace);
    }

    /** Returns what a runtime may report as {@link Container#imageId} for this image. */
    static List<String> identifiers(Image image) {
        var digests = image.digests().stream().map(ImageReference::qualified);
        return Stream.concat(Stream.of(image.id()), digests).toList();
    }
}
