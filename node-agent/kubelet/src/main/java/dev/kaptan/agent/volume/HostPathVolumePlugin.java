package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.hostpath.HostPathRedirects;
import dev.kaptan.runtime.host.RootlessFiles;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The {@code hostPath} volume plugin. Paths under the standard kubelet, container log and CNI
 * directories are redirected to this node's own.
 */
final class HostPathVolumePlugin implements VolumePlugin {
    private final KubeletDirectory kubelet;

    private final HostPathRedirects redirects;
    private final NodeMounts mounts;

    HostPathVolumePlugin(KubeletDirectory kubelet, HostPathRedirects redirects, NodeMounts mounts) {
        this.mounts = mounts;
        this.redirects = redirects;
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
        redirects.createFor(path);
        if (!setup.remount()) {
            warnOfDifferences(setup, path);
        }
        HostPathTypeChecker.prepare(path, setup.volume().getHostPath().getType(), setup.remount());
        if (kubelet.contains(path) && propagates(setup.pod(), setup.volume())) {
            kubelet.makeSharedMount();
        }
    }

    /** Reports where an agent without root cannot show a Pod what it expects. */
    private void warnOfDifferences(VolumeSetupContext setup, Path path) throws IOException {
        if (!RootlessFiles.isOnHost(path)) {
            setup.warnings()
                    .accept(
                            "HostPathDiffers",
                            "%s is in the memory of this cluster without root, so the host does not see what Pods write there"
                                    .formatted(path));
        }
        var difference = redirects.differenceIn(path);
        if (difference != null) {
            setup.warnings().accept("HostPathDiffers", difference);
        }
    }

    /** Returns whether a container mounts the volume with mount propagation, as CSI drivers do. */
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
        var named = Path.of(volume.getHostPath().getPath());
        var redirected = redirects.toHostPath(kubelet.toHostPath(named));
        return redirected.equals(named) ? mounts.toHostPath(named) : redirected;
    }
}
