package dev.kaptan.cli.clusterfile;

import dev.kaptan.helpers.NodeMount;
import dev.kaptan.standalone.datadir.ClusterSetting;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates the mounts of kind and k3d. Many are meant for the software of their nodes rather than
 * for Pods, and become the option that has the same effect.
 */
final class MountReader {

    static final String K3S_MANIFESTS = "/var/lib/rancher/k3s/server/manifests";
    static final String K3S_STORAGE = "/var/lib/rancher/k3s/storage";
    static final String K3S_REGISTRIES = "/etc/rancher/k3s/registries.yaml";

    private static final String STATE =
            "/var/lib/containerd /var/lib/etcd /var/lib/rancher/k3s/agent/containerd"
                    + " /var/lib/rancher/k3s/server/db";
    private static final String AUTHORITIES = "/etc/ssl /usr/local/share/ca-certificates";
    private static final String NODE_SOFTWARE =
            "/etc/containerd /etc/rancher /etc/kubernetes/manifests /etc/cni /opt/cni"
                    + " /var/lib/kubelet /var/lib/rancher";

    private final OptionsBuilder options;
    private final Set<Path> missing = new LinkedHashSet<>();

    MountReader(OptionsBuilder options) {
        this.options = options;
    }

    /** Returns the directories that must be created before the start. */
    List<Path> missing() {
        return List.copyOf(missing);
    }

    /** Returns whether a mount only keeps what a node would otherwise fetch or store again. */
    static boolean isState(Path target) {
        return isIn(STATE, target)
                || List.of("/var/lib/kubelet", "/var/lib/rancher/k3s").contains(target.toString());
    }

    void read(String hostPath, String nodePath, boolean readOnly, String node, FileField field) {
        var source = Path.of(hostPath).toAbsolutePath().normalize();
        var target = Path.of(nodePath).normalize();
        if (isState(target)) {
            field.note("has no effect: Kaptan keeps that in its data directory");
        } else if (target.startsWith(K3S_MANIFESTS)) {
            createIfMissing(source);
            options.add(ClusterSetting.MANIFESTS, source.toString(), field);
        } else if (target.toString().equals(K3S_STORAGE)) {
            add(new NodeMount(source, NodeMount.CLAIMS, false), node, field);
            add(new NodeMount(source, target, readOnly), node, field);
        } else if (target.toString().equals(K3S_REGISTRIES)) {
            options.registries()
                    .later(() -> options.registries().readK3s(field.contentOf(source), node));
        } else if (target.startsWith("/etc/containerd/certs.d")) {
            createIfMissing(source);
            add(new NodeMount(source, target, true), node, field);
            options.registries()
                    .later(() -> options.registries().readHosts(source, target, node, field));
        } else if (target.toString().equals("/var/lib/kubelet/config.json")) {
            options.add(ClusterSetting.DOCKER_LOGIN, source.toString(), field);
        } else if (isIn(NODE_SOFTWARE, target) && !target.startsWith(NodeMount.SECCOMP)) {
            field.refuse(
                    "is not supported: Kaptan's nodes do not read %s, and a mount is only for the volumes of Pods"
                            .formatted(nodePath));
        } else {
            if (isIn(AUTHORITIES, target)) {
                field.note(
                        "adds no CA for pulls: they trust the host's, or those of SSL_CERT_FILE");
            }
            add(new NodeMount(source, target, readOnly), node, field);
        }
    }

    private void add(NodeMount mount, String node, FileField field) {
        createIfMissing(mount.hostPath());
        options.add(ClusterSetting.NODE_MOUNT, mount.toString(), node, field);
    }

    private void createIfMissing(Path source) {
        if (Files.notExists(source)) {
            missing.add(source);
        }
    }

    private static boolean isIn(String directories, Path path) {
        return Stream.of(directories.split(" ")).anyMatch(path::startsWith);
    }
}
