package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The specification of a container to create.
 *
 * @param attempt 0 for the first instance of this name in the Pod, incremented on each restart
 * @param imageId the {@link Image#id()}, which unlike a tag cannot move to another image
 * @param imageReference the reference from the Pod spec
 * @param command replaces the image's entrypoint; null keeps it
 * @param args replaces the image's command; null keeps it, unless {@code command} is given
 * @param workingDir null for the image's default
 * @param stdinOnce whether stdin closes when the first attached client disconnects
 * @param stopSignal null for the image's default
 * @param labels extra labels to store with the container
 * @param targetContainerId the container whose process namespace this one joins; null to follow the
 *     sandbox's setting
 * @param devices devices in addition to the default ones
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
        @Nullable String targetContainerId,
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

    public ContainerSpec with(ContainerResources other) {
        return with(env, mounts, other, security, targetContainerId, devices);
    }

    public ContainerSpec sharingProcessesOf(@Nullable String containerId) {
        return with(env, mounts, resources, security, containerId, devices);
    }

    /** Returns a copy that lacks a capability, unless it asks for it. */
    public ContainerSpec withoutDefault(String capability) {
        return with(
                env,
                mounts,
                resources,
                security.withoutDefault(capability),
                targetContainerId,
                devices);
    }

    /**
     * Returns a copy with additional devices, mounts and environment variables. A new variable
     * replaces an existing one of the same name.
     */
    public ContainerSpec withDevices(
            List<EnvironmentVariable> variables, List<Mount> files, List<Device> more) {
        var names = variables.stream().map(EnvironmentVariable::name).toList();
        var kept = env.stream().filter(variable -> !names.contains(variable.name()));
        return with(
                Stream.concat(kept, variables.stream()).toList(),
                Stream.concat(mounts.stream(), files.stream()).distinct().toList(),
                resources,
                security,
                targetContainerId,
                Stream.concat(devices.stream(), more.stream()).distinct().toList());
    }

    private ContainerSpec with(
            List<EnvironmentVariable> variables,
            List<Mount> files,
            ContainerResources limits,
            SecurityContext context,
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
                context,
                stdin,
                stdinOnce,
                tty,
                stopSignal,
                labels,
                containerId,
                all);
    }
}
