package dev.kaptan.agent.cgroup;

import dev.kaptan.helpers.resource.QosClass;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.embedded.EmbeddedEngine;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * The kubelet's hierarchy: {@code kubepods}, the QoS class unless it is Guaranteed, {@code
 * pod<UID>}.
 *
 * @param root the node's own cgroup, like the kubelet's {@code cgroupRoot}. It separates the node
 *     from other nodes, clusters and kubelets on the host
 */
public record CgroupLayout(CgroupName root) {
    static final String POD = "pod";

    /** Returns the layout of a node on the embedded engine, which is removed with the engine. */
    public static CgroupLayout inEngine(Path engineDir, String node) {
        return new CgroupLayout(CgroupName.of(EmbeddedEngine.cgroup(engineDir), node));
    }

    /** Returns the layout of a node on any other engine. */
    public static CgroupLayout ofDataDir(Path dataDir) {
        var crc = new CRC32();
        crc.update(
                dataDir.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8));
        return new CgroupLayout(
                CgroupName.of("kaptan" + HexFormat.of().toHexDigits((int) crc.getValue())));
    }

    CgroupName allPods() {
        return root.child("kubepods");
    }

    CgroupName of(QosClass qos) {
        return switch (qos) {
            case GUARANTEED -> allPods();
            case BURSTABLE -> allPods().child("burstable");
            case BEST_EFFORT -> allPods().child("besteffort");
        };
    }

    CgroupName of(QosClass qos, String uid) {
        return of(qos).child(POD + uid);
    }
}
