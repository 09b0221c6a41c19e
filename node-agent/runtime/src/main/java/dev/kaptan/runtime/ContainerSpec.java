package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A container to be.
 *
 * @param attempt 0 for the first of its name in the pod, one more for each restart
 * @param imageId what {@link Image#id()} said; the reference could move meanwhile
 * @param imageReference what the user wrote
 * @param command replaces the image's entry point, null keeps it
 * @param args replaces the image's command; null keeps it, unless {@code command} is given
 * @param workingDir null for the image's
 * @param stdinOnce stdin ends when the first client that attached to it goes away
 * @param stopSignal null for the image's
 * @param labels kept with the container beside those of its identity
 * @param processesOf id of a container whose processes this one sees; null for its own alone, or
 *     those of the sandbox where that shares them
 * @param devices beside those that every container has
 */
public record ContainerSpec(
        PodIdentity pod,
        String name,
        int attempt,
        String imageId,
        String imageReference,
        @Nullable List<String> command,
        @Nullable List<String> args,
        List<EnvironmentVariable> env,
        @Nullable String workingDir,
        List<Mount> mounts,
        ContainerResources resources,
        SecurityContext security,
        boolean stdin,
        boolean stdinOnce,
        boolean tty,
        @Nullable String stopSignal,
        Map<String, String> labels,
        @Nullable String processesOf,
        List<Device> devices) {

    public ContainerSpec {
        requireNonNull(pod, "pod");
        ArgumentChecks.notBlank("name", name);
        ArgumentChecks.notNegative("attempt", attempt);
        ArgumentChecks.notBlank("imageId", imageId);
        ArgumentChecks.notBlank("imageReference", imageReference);
        command = command == null ? null : List.copyOf(command);
        args = args == null ? null : List.copyOf(args);
        env = List.copyOf(env);
        mounts = List.copyOf(mounts);
        requireNonNull(resources, "resources");
        requireNonNull(security, "security");
        labels = Map.copyOf(labels);
        devices = List.copyOf(devices);
    }

    /** A container without devices that sees no other's processes, unless its sandbox says so. */
    public ContainerSpec(
            PodIdentity pod,
            String name,
            int attempt,
            String imageId,
            String imageReference,
            @Nullable List<String> command,
            @Nullable List<String> args,
            List<EnvironmentVariable> env,
            @Nullable String workingDir,
            List<Mount> mounts,
            ContainerResources resources,
            SecurityContext security,
            boolean stdin,
            boolean stdinOnce,
            boolean tty,
            @Nullable String stopSignal,
            Map<String, String> labels) {
        this(
                pod,
                name,
                attempt,
                imageId,
                imageReference,
                command,
                args,
                env,
                workingDir,
                mounts,
                resources,
                security,
                stdin,
                stdinOnce,
                tty,
                stopSignal,
                labels,
                null,
                List.of());
    }

    public ContainerSpec with(ContainerResources other) {
        return with(env, mounts, other, processesOf, devices);
    }

    public ContainerSpec sharingProcessesOf(@Nullable String containerId) {
        return with(env, mounts, resources, containerId, devices);
    }

    /** With devices, and what they bring: a variable replaces one of the same name. */
    public ContainerSpec adding(
            List<EnvironmentVariable> variables, List<Mount> files, List<Device> more) {
        var names = variables.stream().map(EnvironmentVariable::name).toList();
        var kept = env.stream().filter(variable -> !names.contains(variable.name()));
        return with(
                Stream.concat(kept, variables.stream()).toList(),
                Stream.concat(mounts.stream(), files.stream()).toList(),
                resources,
                processesOf,
                Stream.concat(devices.stream(), more.stream()).toList());
    }

    private ContainerSpec with(
            List<EnvironmentVariable> variables,
            List<Mount> files,
            ContainerResources limits,
            @Nullable String containerId,
            List<Device> all) {
        return new ContainerSpec(
                pod,
                name,
                attempt,
                imageId,
                imageReference,
                command,
                args,
                variables,
                workingDir,
                files,
                limits,
                security,
                stdin,
                stdinOnce,
                tty,
                stopSignal,
                labels,
                containerId,
                all);
    }
}
