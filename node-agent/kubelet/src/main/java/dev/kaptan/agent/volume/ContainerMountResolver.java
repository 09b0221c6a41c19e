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

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Determines a container's mounts and block devices. Mounts include its volumes and kubelet-managed
 * files such as {@code /etc/hosts}.
 */
public final class ContainerMountResolver {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerMountResolver.class);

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
        var ofNode = new ArrayList<Mount>();
        for (var mount : container.spec().getVolumeMounts()) {
            var subPath =
                    directories.subPath(uid, mount.getName(), container.name(), mounts.size());
            mounts.add(mount(pod, container, mount, env, subPath, ofNode::addAll));
        }
        addNodeDirectories(mounts);
        ofNode.forEach(each -> add(mounts, each));
        addManagedFiles(pod, container, mounts);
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

    /**
     * @param inside receives the node's mounts below the result
     */
    private Mount mount(
            Pod pod,
            PodContainer container,
            VolumeMount mount,
            Map<String, String> env,
            Path target,
            Consumer<List<Mount>> inside) {
        var volume = volume(pod, mount.getName());
        var path = volumes.path(pod, volume);
        var subPath = subPath(mount, env);
        var ofNode = directories.mounts();
        var root =
                volume.getHostPath() == null
                        ? ofNode.toNodePath(path)
                        : Path.of(volume.getHostPath().getPath());
        var named = root.resolve(subPath).normalize();
        var deepest =
                ofNode.mountOf(named)
                        .filter(any -> ofNode.toHostPath(root).equals(volumes.path(pod, volume)))
                        .orElse(null);
        boolean asked = Boolean.TRUE.equals(mount.getReadOnly()) || volumes.readOnly(volume);
        boolean readOnly =
                asked || (deepest == null ? ofNode.isReadOnly(path) : deepest.readOnly());
        inside.accept(ofNode.below(named, absolute(mount.getMountPath()), asked));
        if (deepest != null && !root.normalize().startsWith(deepest.nodePath())) {
            path = deepest.hostPath();
            subPath = deepest.nodePath().relativize(named).toString();
        }
        if (!subPath.isEmpty()) {
            path = mountSubPath(container, volume, path, subPath, target);
        }
        return new Mount(
                path.toString(),
                absolute(mount.getMountPath()),
                readOnly,
                propagation(mount),
                recursion.of(pod, mount));
    }

    private static Volume volume(Pod pod, String name) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> PodConfigException.of("volume \"" + name + "\" not found"));
    }

    /**
     * Returns a mount's path within its volume; empty for the root.
     *
     * @throws PodConfigException if a variable is empty, or the path leaves the volume
     */
    public static String subPath(VolumeMount mount, Map<String, String> env) {
        var expression = mount.getSubPathExpr();
        var path =
                expression == null || expression.isEmpty()
                        ? Objects.requireNonNullElse(mount.getSubPath(), "")
                        : expand(expression, env);
        if (path.startsWith("/")) {
            throw PodConfigException.of(
                    "error SubPath `%s` must not be an absolute path".formatted(path));
        }
        if (Arrays.asList(path.split("/")).contains("..")) {
            throw PodConfigException.of(
                    "unable to provision SubPath `%s`: must not contain '..'".formatted(path));
        }
        return path;
    }

    /** Rejects an empty variable too, which would mount the parent with the data of other Pods. */
    private static String expand(String expression, Map<String, String> env) {
        var missing = new TreeSet<String>();
        var path =
                VariableExpansion.expand(
                        expression,
                        name -> {
                            var value = env.getOrDefault(name, "");
                            if (value.isEmpty()) {
                                missing.add(name);
                            }
                            return value;
                        });
        if (!missing.isEmpty()) {
            throw PodConfigException.of("missing value for " + String.join(", ", missing));
        }
        return path;
    }

    /** Like the kubelet, only logs the cause of a failure, which may describe the host's files. */
    private Path mountSubPath(
            PodContainer container, Volume volume, Path root, String subPath, Path target) {
        boolean mayCreate = volume.getImage() == null; // even in a ConfigMap, as the kubelet does
        boolean creates = false;
        try {
            creates = mayCreate && isAbsent(root.resolve(subPath));
            return SubPathMounter.of(root, subPath, target, mayCreate, directories.helper());
        } catch (IOException | PodConfigException | InvalidPathException e) {
            LOG.warn("Failed to mount a subPath at {}: {}", target, e.toString());
            throw PodConfigException.of(
                    "failed to %s for volumeMount \"%s\" of container \"%s\""
                            .formatted(
                                    creates ? "create subPath directory" : "prepare subPath",
                                    volume.getName(),
                                    container.name()),
                    e);
        }
    }

    /** Returns whether a path is missing, and not because one of its parents is a file. */
    private static boolean isAbsent(Path path) {
        return Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
                && Stream.iterate(path, Objects::nonNull, Path::getParent)
                        .noneMatch(Files::isRegularFile);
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
     * The last two are read-only with the root file system, because upstream leaves them to the
     * runtime.
     */
    private void addManagedFiles(Pod pod, PodContainer container, List<Mount> mounts) {
        var uid = PodAccessors.uid(pod);
        add(mounts, Mount.readWrite(directories.hosts(uid).toString(), "/etc/hosts"));
        var security = container.spec().getSecurityContext();
        boolean readOnly =
                security != null && Boolean.TRUE.equals(security.getReadOnlyRootFilesystem());
        add(mounts, file(directories.resolvConf(uid), "/etc/resolv.conf", readOnly));
        add(mounts, file(directories.hostname(uid), "/etc/hostname", readOnly));
    }

    private static Mount file(Path file, String containerPath, boolean readOnly) {
        return new Mount(file.toString(), containerPath, readOnly, Mount.Propagation.NONE, false);
    }

    private static void add(List<Mount> mounts, Mount own) {
        if (mounts.stream()
                .noneMatch(m ->
                        Path.of(m.containerPath())
                                .normalize()
                                .equals(Path.of(own.containerPath())))) {
            mounts.add(own);
        }
    }

    /** Adds the node's own directories to each mount of a parent, such as /var/log. */
    private void addNodeDirectories(List<Mount> mounts) {
        var redirects = directories.redirects();
        for (var parent : List.copyOf(mounts)) {
            if (redirects.hasDirectoriesIn(parent) && engineIsLocal.getAsBoolean()) {
                var all = redirects.withNodeDirectories(parent);
                mounts.set(mounts.indexOf(parent), all.getFirst());
                all.stream().skip(1).forEach(inside -> add(mounts, inside));
            }
        }
    }
}
