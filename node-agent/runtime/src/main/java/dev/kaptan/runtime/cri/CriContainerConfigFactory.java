package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.CDIDevice;
import dev.kaptan.cri.api.Cri.ContainerConfig;
import dev.kaptan.cri.api.Cri.ContainerMetadata;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.KeyValue;
import dev.kaptan.cri.api.Cri.LinuxContainerConfig;
import dev.kaptan.cri.api.Cri.LinuxContainerResources;
import dev.kaptan.cri.api.Cri.MountPropagation;
import dev.kaptan.cri.api.Cri.NamespaceMode;
import dev.kaptan.cri.api.Cri.NamespaceOption;
import dev.kaptan.cri.api.Cri.PodSandboxConfig;
import dev.kaptan.cri.api.Cri.Signal;
import dev.kaptan.cri.api.Cri.UserNamespace;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.adapter.HostDeviceValidator;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cri.log.LogFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Translates a container spec to a CRI ContainerConfig. */
final class CriContainerConfigFactory {

    /**
     * The annotation that records whether a container is privileged, used to explain a start
     * failure.
     */
    private static final String PRIVILEGED = "dev.kaptan.privileged";

    private static final Path CGROUP_V2_CONTROLLERS = Path.of("/sys/fs/cgroup/cgroup.controllers");

    private final String node;
    private final boolean separateNodes;

    CriContainerConfigFactory(String node, boolean separateNodes) {
        this.separateNodes = separateNodes;
        this.node = node;
    }

    /**
     * Builds the CRI configuration of a container.
     *
     * @param profile the file of a custom seccomp profile, if any
     */
    ContainerConfig config(
            String sandboxId,
            PodSandboxConfig sandbox,
            ContainerSpec spec,
            @Nullable Path profile,
            HostCapabilities host) {
        var namespaces =
                namespaces(
                        sandbox.getLinux().getSecurityContext().getNamespaceOptions(),
                        spec.targetContainerId());
        var config =
                ContainerConfig.newBuilder()
                        .setMetadata(
                                ContainerMetadata.newBuilder()
                                        .setName(spec.name())
                                        .setAttempt(spec.attempt()))
                        .setImage(
                                CriImageClient.spec(spec.imageId()).toBuilder()
                                        .setUserSpecifiedImage(spec.imageReference()))
                        .putAllLabels(RuntimeLabels.of(node, sandboxId, spec))
                        .putAnnotations(PRIVILEGED, Boolean.toString(spec.security().privileged()))
                        .setLogPath(LogFiles.path(spec.name(), spec.attempt()))
                        .setStdin(spec.stdin())
                        .setStdinOnce(spec.stdinOnce())
                        .setTty(spec.tty())
                        .setLinux(
                                LinuxContainerConfig.newBuilder()
                                        .setResources(initialResources(spec.resources(), host))
                                        .setSecurityContext(
                                                CriSecurityContextFactory.of(
                                                        spec.security(), namespaces, profile)));
        if (!host.hasCgroups()) {
            // Nothing else would keep the container from creating and opening the host's disks.
            config.getLinuxBuilder()
                    .getSecurityContextBuilder()
                    .getCapabilitiesBuilder()
                    .addDropCapabilities("MKNOD");
        }
        if (separateNodes && CriSandboxConfigFactory.usesHostNetwork(sandbox)) {
            // containerd would set its own hostname.
            config.addEnvs(KeyValue.newBuilder().setKey("HOSTNAME").setValue(node));
        }
        program(config, spec);
        if (spec.stopSignal() != null) {
            config.setStopSignal(signal(spec.stopSignal()));
        }
        spec.mounts()
                .forEach(mount -> config.addMounts(mount(mount, namespaces.getUsernsOptions())));
        spec.devices().forEach(device -> add(config, device));
        return config.build();
    }

    private static NamespaceOption namespaces(
            NamespaceOption sandboxOptions, @Nullable String processesOf) {
        return processesOf == null || sandboxOptions.getPid() != NamespaceMode.CONTAINER
                ? sandboxOptions
                : sandboxOptions.toBuilder()
                        .setPid(NamespaceMode.TARGET)
                        .setTargetId(processesOf)
                        .build();
    }

    static boolean isPrivileged(ContainerStatus container) {
        return Boolean.parseBoolean(container.getAnnotationsOrDefault(PRIVILEGED, ""));
    }

    /**
     * Converts a signal name from the Pod spec, such as {@code SIGUSR1} or {@code SIGRTMIN+3}
     * (KEP-4960).
     */
    static Signal signal(String name) {
        try {
            return Signal.valueOf(name.replace("+", "PLUS").replace("-", "MINUS"));
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE, "there is no stop signal " + name, e);
        }
    }

    private static void program(ContainerConfig.Builder config, ContainerSpec spec) {
        if (spec.command() != null) {
            config.addAllCommand(spec.command());
        }
        if (spec.args() != null) {
            config.addAllArgs(spec.args());
        }
        if (spec.workingDir() != null) {
            config.setWorkingDir(spec.workingDir());
        }
        spec.env()
                .forEach(variable ->
                        config.addEnvs(
                                KeyValue.newBuilder()
                                        .setKey(variable.name())
                                        .setValue(variable.value())));
    }

    /**
     * Converts resources to the CRI. Disables swap by setting the memory-plus-swap limit to the
     * memory limit.
     */
    static LinuxContainerResources resources(ContainerResources resources, HostCapabilities host) {
        var cri = LinuxContainerResources.newBuilder().setOomScoreAdj(resources.oomScoreAdjust());
        if (host.has(HostCapabilities.CPU)) {
            cri.setCpuShares(resources.cpuShares())
                    .setCpuQuota(resources.cpuQuotaMicros())
                    .setCpuPeriod(resources.cpuPeriodMicros());
        }
        if (host.has(HostCapabilities.MEMORY)) {
            cri.setMemoryLimitInBytes(resources.memoryLimitBytes())
                    .setMemorySwapLimitInBytes(resources.memoryLimitBytes());
        }
        return cri.build();
    }

    /** Adds the settings that a resize does not change. */
    private static LinuxContainerResources initialResources(
            ContainerResources resources, HostCapabilities host) {
        var initial =
                resources(resources, host).toBuilder()
                        .addAllHugepageLimits(HugePageLimits.of(resources.hugePageBytes()));
        if (host.has(HostCapabilities.MEMORY) && Files.exists(CGROUP_V2_CONTROLLERS)) {
            // As with the kubelet, an OOM kill ends the whole container, not only its largest
            // process.
            initial.putUnified("memory.oom.group", "1");
        }
        return initial.build();
    }

    private static void add(ContainerConfig.Builder config, Device device) {
        switch (device) {
            case Device.DeviceNode(var host, var container, var permissions) ->
                    config.addDevices(
                            dev.kaptan.cri.api.Cri.Device.newBuilder()
                                    .setHostPath(HostDeviceValidator.require(host))
                                    .setContainerPath(container)
                                    .setPermissions(permissions));
            case Device.RuntimeAnnotation(var key, var value) -> config.putAnnotations(key, value);
            case Device.CdiDevice(var name) ->
                    config.addCDIDevices(CDIDevice.newBuilder().setName(name));
        }
    }

    /** containerd 1.6 checks the propagation of the wrong mount if a parent directory is a link. */
    private static String source(Mount mount) {
        var path = Path.of(mount.hostPath());
        if (!Files.exists(path)) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "mount source path does not exist: " + mount.hostPath());
        }
        try {
            return mount.propagation() == Mount.Propagation.NONE
                    ? mount.hostPath()
                    : path.toRealPath().toString();
        } catch (IOException unresolvable) {
            return mount.hostPath(); // some links in /proc name no file
        }
    }

    /**
     * Converts a mount. Rejects a missing host path, which containerd would create as a directory.
     * In a user namespace the mount is ID-mapped, so files have the same owners inside as on the
     * host.
     */
    private static dev.kaptan.cri.api.Cri.Mount mount(Mount mount, UserNamespace users) {
        return dev.kaptan.cri.api.Cri.Mount.newBuilder()
                .setHostPath(source(mount))
                .setContainerPath(mount.containerPath())
                .addAllUidMappings(users.getUidsList())
                .addAllGidMappings(users.getGidsList())
                .setReadonly(mount.readOnly())
                .setRecursiveReadOnly(mount.recursiveReadOnly())
                .setPropagation(
                        switch (mount.propagation()) {
                            case NONE -> MountPropagation.PROPAGATION_PRIVATE;
                            case HOST_TO_CONTAINER ->
                                    MountPropagation.PROPAGATION_HOST_TO_CONTAINER;
                            case BIDIRECTIONAL -> MountPropagation.PROPAGATION_BIDIRECTIONAL;
                        })
                .build();
    }
}
