package dev.kaptan.agent.volume;

import dev.kaptan.agent.environment.VariableExpansion;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.Mount;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeDevice;
import io.fabric8.kubernetes.api.model.VolumeMount;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Determines a container's mounts and block devices. Mounts include its volumes and kubelet-managed
 * files such as {@code /etc/hosts}.
 */
public final class ContainerMountResolver {
    private static final String DEFAULT_TERMINATION_LOG = "/dev/termination-log";

    private final VolumeManager volumes;
    private final PodDirectories directories;
    private final KubeletManagedFileWriter files;
    private final RecursiveReadOnlyResolver recursion;
    private final BooleanSupplier engineIsLocal;

    /**
     * @param engineIsLocal whether the container engine sees the same files as the agent
     */
    public ContainerMountResolver(
            VolumeManager volumes,
            PodDirectories directories,
            KubeletManagedFileWriter files,
            RecursiveReadOnlyResolver recursion,
            BooleanSupplier engineIsLocal) {
        this.engineIsLocal = engineIsLocal;
        this.recursion = recursion;
        this.volumes = volumes;
        this.directories = directories;
        this.files = files;
    }

    /**
     * Returns the container's {@code volumeMounts} in order, followed by the kubelet-managed files.
     *
     * @param env the container's environment, for {@code subPathExpr}
     * @throws PodConfigException if a mount cannot be set up as specified
     */
    public List<Mount> of(Pod pod, PodContainer container, int attempt, Map<String, String> env) {
        var uid = PodAccessors.uid(pod);
        var mounts = new ArrayList<Mount>();
        for (var mount : container.spec().getVolumeMounts()) {
            var subPath =
                    directories.subPath(uid, mount.getName(), container.name(), mounts.size());
            mounts.add(mount(pod, mount, env, subPath));
        }
        addNodeDirectories(mounts);
        addManagedFiles(pod, mounts);
        var path = container.spec().getTerminationMessagePath();
        mounts.add(
                Mount.readWrite(
                        files.terminationLog(pod, container.name(), attempt).toString(),
                        path == null || path.isEmpty() ? DEFAULT_TERMINATION_LOG : path));
        return mounts;
    }

    /** Returns the volumes that a container gets as block devices. */
    public List<Device> devices(Pod pod, PodContainer container) {
        return container.spec().getVolumeDevices().stream()
                .map(device -> device(pod, device))
                .toList();
    }

    private Device device(Pod pod, VolumeDevice device) {
        var volume = volume(pod, device.getName());
        return new Device.DeviceNode(
                volumes.path(pod, volume).toString(),
                absolute(device.getDevicePath()),
                volumes.readOnly(volume) ? "r" : Device.DeviceNode.ALL_PERMISSIONS);
    }

    private static String absolute(String path) {
        return path.startsWith("/") ? path : "/" + path;
    }

    private Mount mount(Pod pod, VolumeMount mount, Map<String, String> env, Path target) {
        var volume = volume(pod, mount.getName());
        boolean readOnly = volumes.readOnly(volume);
        boolean mayCreate = volume.getImage() == null; // even in a ConfigMap, as the kubelet does
        var path =
                resolveSubPath(volumes.path(pod, volume), subPath(mount, env), target, mayCreate);
        return new Mount(
                path.toString(),
                absolute(mount.getMountPath()),
                Boolean.TRUE.equals(mount.getReadOnly()) || readOnly,
                propagation(mount),
                recursion.of(pod, mount));
    }

    private static Volume volume(Pod pod, String name) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> PodConfigException.of("volume \"" + name + "\" not found"));
    }

    private static @Nullable String subPath(VolumeMount mount, Map<String, String> env) {
        if (mount.getSubPathExpr() == null || mount.getSubPathExpr().isEmpty()) {
            return mount.getSubPath();
        }
        var expanded = VariableExpansion.expand(mount.getSubPathExpr(), env);
        if (expanded.contains("$(")) {
            throw PodConfigException.of(
                    "subPathExpr \"%s\" names a variable that is not set"
                            .formatted(mount.getSubPathExpr()));
        }
        return expanded;
    }

    private static Path resolveSubPath(
            Path volume, @Nullable String subPath, Path target, boolean mayCreate) {
        if (subPath == null || subPath.isEmpty()) {
            return volume;
        }
        try {
            return SubPathMounter.of(volume, subPath, target, mayCreate);
        } catch (IOException e) {
            throw PodConfigException.of(
                    "failed to prepare subPath \"%s\": %s".formatted(subPath, e.getMessage()));
        }
    }

    private static Mount.Propagation propagation(VolumeMount mount) {
        return switch (mount.getMountPropagation() == null ? "None" : mount.getMountPropagation()) {
            case "HostToContainer" -> Mount.Propagation.HOST_TO_CONTAINER;
            case "Bidirectional" -> Mount.Propagation.BIDIRECTIONAL;
            default -> Mount.Propagation.NONE;
        };
    }

    /**
     * Mounts /etc/hosts, /etc/resolv.conf and /etc/hostname, unless a volume uses the same path.
     */
    private void addManagedFiles(Pod pod, List<Mount> mounts) {
        var uid = PodAccessors.uid(pod);
        add(mounts, Mount.readWrite(directories.hosts(uid).toString(), "/etc/hosts"));
        add(mounts, Mount.readWrite(directories.resolvConf(uid).toString(), "/etc/resolv.conf"));
        add(mounts, Mount.readWrite(directories.hostname(uid).toString(), "/etc/hostname"));
    }

    private static void add(List<Mount> mounts, Mount own) {
        if (mounts.stream().noneMatch(m -> m.containerPath().equals(own.containerPath()))) {
            mounts.add(own);
        }
    }

    /** Adds the node's own directories to each mount of a parent, such as /var/log. */
    private void addNodeDirectories(List<Mount> mounts) {
        var redirects = directories.redirects();
        for (var parent : List.copyOf(mounts)) {
            if (redirects.hasDirectoriesIn(parent) && engineIsLocal.getAsBoolean()) {
                redirects.mountsInside(parent).forEach(inside -> add(mounts, inside));
            }
        }
    }
}
