package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.csi.driver.FakeCsiDriver;
import dev.kaptan.csi.driver.FakeCsiNodeService;
import dev.kaptan.csi.driver.FakeRegistrationService;
import dev.kaptan.csi.driver.UnixSocketServers;
import dev.kaptan.deviceplugin.driver.SampleDevicePlugin;
import dev.kaptan.dra.driver.FakeDraDriver;
import dev.kaptan.dra.driver.FakeDraService;
import dev.kaptan.service.Cleanups;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

/**
 * Tests that a DRA driver, a device plugin and a CSI driver serve a real container, also across a
 * restart. Their other tests run inside the JVM, so only this one reaches the native executable.
 */
@NeedsEngine
@Tag("nightly")
class DriversIT {

    private static final String OBJECTS =
            """
            apiVersion: resource.k8s.io/v1
            kind: DeviceClass
            metadata: {name: variables}
            spec: {selectors: [{cel: {expression: "device.driver == 'variable.example'"}}]}
            ---
            apiVersion: resource.k8s.io/v1
            kind: ResourceSlice
            metadata: {name: of-node-1}
            spec:
              driver: variable.example
              nodeName: node-1
              pool: {name: pool, generation: 1, resourceSliceCount: 1}
              devices: [{name: d}]
            ---
            apiVersion: resource.k8s.io/v1
            kind: ResourceClaim
            metadata: {name: one}
            spec: {devices: {requests: [{name: r, exactly: {deviceClassName: variables}}]}}
            ---
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: directory.example}
            spec: {attachRequired: false}
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: disk}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              csi: {driver: directory.example, volumeHandle: disk}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: disk}
            spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: user}
            spec:
              terminationGracePeriodSeconds: 1
              resourceClaims: [{name: device, resourceClaimName: one}]
              volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]
              containers:
              - name: c
                image: busybox:1.36
                command: [sleep, "3600"]
                resources: {claims: [{name: device}], limits: {example.com/gpu: 2}}
                volumeMounts: [{name: disk, mountPath: /disk}]
            """;

    @TempDir private static Path cdi;
    @TempDir private static Path disks;
    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.up(Map.of("KAPTAN_AGENT_DEVICES_CDISPECDIRS", cdi.toString()), 1);
    }

    @Test
    void aContainerGetsItsDevicesAndItsVolumeUntilItIsDeleted() throws Exception {
        var kubelet = cluster.dataDirectory().resolve("nodes/node-1/kubelet");
        var devices = new FakeDraService(cdi);
        var volumes = new FakeCsiNodeService("id-1", kubelet, disks, false);
        try (var drivers = new Cleanups()) {
            drivers.own(
                    new FakeDraDriver("variable.example", "v1.DRAPlugin", kubelet, devices)
                            .start());
            drivers.own(new FakeCsiDriver("directory.example", kubelet, volumes).start());
            serveDevicePlugin(kubelet, drivers);

            cluster.apply(OBJECTS).orThrow();
            cluster.get("wait", "--for=condition=Ready", "pod/user", "--timeout=2m");
            cluster.launcher("restart").orThrow();

            assertThat(cluster.get("exec", "user", "--", "env")).contains("DEVICE=one", "IDS=c,b");
            assertThat(volumes.staged()).containsExactly("disk");

            cluster.get("delete", "pod/user", "--timeout=2m");
            TestCluster.await(
                    "the release of the volume", volumes::staged, staged -> staged.isEmpty());
            assertThat(devices.calls()).containsExactly("prepare one", "unprepare one");
        }
    }

    private static void serveDevicePlugin(Path kubelet, Cleanups drivers) {
        var servers = drivers.own(new UnixSocketServers());
        var registration =
                new FakeRegistrationService(
                        "DevicePlugin",
                        "example.com/gpu",
                        "/var/lib/kubelet/plugins/gpu.sock",
                        "v1beta1",
                        _ -> {});
        drivers.add(
                servers.serve(kubelet.resolve("plugins/gpu.sock"), new SampleDevicePlugin())
                        ::shutdownNow);
        drivers.add(
                servers.serve(kubelet.resolve("plugins_registry/gpu.sock"), registration)
                        ::shutdownNow);
    }
}
