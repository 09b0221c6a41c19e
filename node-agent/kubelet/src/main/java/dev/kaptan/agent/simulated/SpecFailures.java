package dev.kaptan.agent.simulated;

import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What fails on every real node, whatever the image has in it. */
final class SpecFailures {

    /** Less than any runtime needs for its own init process. Docker demands 6 MiB. */
    private static final long MIN_MEMORY_BYTES = 1 << 20;

    private SpecFailures() {}

    /** Returns whether a probe names a port that its container does not declare. */
    static boolean lacksPort(PodContainer container, @Nullable Probe probe) {
        if (probe == null) {
            return false;
        }
        if (probe.getHttpGet() != null) {
            return portError(container, probe.getHttpGet().getPort()) != null;
        }
        return probe.getTcpSocket() != null
                && portError(container, probe.getTcpSocket().getPort()) != null;
    }

    /** Returns the kubelet's error for a port name that does not resolve, or null. */
    static @Nullable String portError(PodContainer container, IntOrString port) {
        try {
            new ProbeOrHookTarget(container, "", null).port(port);
            return null;
        } catch (IllegalArgumentException unresolved) {
            return unresolved.getMessage();
        }
    }

    /**
     * Returns why a runtime cannot start a container, or null.
     *
     * @param memoryLimit in bytes; 0 for none
     */
    static @Nullable String startFailure(Pod pod, PodContainer container, long memoryLimit) {
        if (memoryLimit > 0 && memoryLimit < MIN_MEMORY_BYTES) {
            return "container init was OOM-killed: the memory limit, %d B, is too low"
                    .formatted(memoryLimit);
        }
        var mounts = container.spec().getVolumeMounts();
        for (var file : mounts) {
            for (var parent : mounts) {
                if (isFile(pod, file)
                        && isInside(file, parent)
                        && isProjectedDirectory(pod, parent)) {
                    return "error mounting a file to \"%s\", inside the volume \"%s\": not a directory"
                            .formatted(file.getMountPath(), parent.getName());
                }
            }
        }
        return null;
    }

    private static boolean isInside(VolumeMount mount, VolumeMount parent) {
        return mount.getMountPath()
                .matches(Pattern.quote(parent.getMountPath().replaceFirst("/+$", "")) + "/+[^/].*");
    }

    /**
     * Without {@code items}, such a volume has no directories. An optional one may lack the file.
     */
    private static boolean isFile(Pod pod, VolumeMount mount) {
        var path = Objects.requireNonNullElse(mount.getSubPath(), "");
        return !path.isEmpty()
                && hasVolume(
                        pod,
                        mount,
                        volume -> {
                            var map = volume.getConfigMap();
                            var secret = volume.getSecret();
                            if (map != null) {
                                return hasFile(map.getItems(), map.getOptional(), path);
                            }
                            return secret != null
                                    && hasFile(secret.getItems(), secret.getOptional(), path);
                        });
    }

    private static boolean hasFile(List<KeyToPath> items, @Nullable Boolean optional, String path) {
        return !Boolean.TRUE.equals(optional)
                && (items.isEmpty()
                        ? !path.equals(".")
                        : items.stream().anyMatch(item -> item.getPath().equals(path)));
    }

    /** In these volumes, the kubelet creates each nested mount point as a directory. */
    private static boolean isProjectedDirectory(Pod pod, VolumeMount mount) {
        return Objects.requireNonNullElse(mount.getSubPath(), "").isEmpty()
                && Objects.requireNonNullElse(mount.getSubPathExpr(), "").isEmpty()
                && hasVolume(
                        pod,
                        mount,
                        volume ->
                                volume.getConfigMap() != null
                                        || volume.getSecret() != null
                                        || volume.getProjected() != null
                                        || volume.getDownwardAPI() != null);
    }

    private static boolean hasVolume(Pod pod, VolumeMount mount, Predicate<Volume> test) {
        return pod.getSpec().getVolumes().stream()
                .anyMatch(volume -> volume.getName().equals(mount.getName()) && test.test(volume));
    }
}
