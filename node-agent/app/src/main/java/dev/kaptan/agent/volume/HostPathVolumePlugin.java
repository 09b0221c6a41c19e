package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.KubeletDirectory;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;

/** {@code hostPath}: a file or directory of the host itself, or of this node's kubelet. */
final class HostPathVolumePlugin implements VolumePlugin {
    private final KubeletDirectory kubelet;

    HostPathVolumePlugin(KubeletDirectory kubelet) {
        this.kubelet = kubelet;
    }

    @Override
    public String directory() {
        return "kubernetes.io~host-path";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getHostPath() != null;
    }

    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        var path = path(setup.pod(), setup.volume());
        var made = HostPathTypeChecker.prepare(path, setup.volume().getHostPath().getType());
        if (kubelet.holds(path) && propagates(setup.pod(), setup.volume())) {
            kubelet.share();
        }
    }

    /** Whether a container wants its mounts there to be seen by others, as CSI drivers do. */
    private static boolean propagates(Pod pod, Volume volume) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getVolumeMounts().stream())
                .anyMatch(mount ->
                        mount.getName().equals(volume.getName())
                                && mount.getMountPropagation() != null
                                && !mount.getMountPropagation().equals("None"));
    }

    @Override
    public Path path(Pod pod, Volume volume) {
        return kubelet.onHost(Path.of(volume.getHostPath().getPath()));
    }
}
