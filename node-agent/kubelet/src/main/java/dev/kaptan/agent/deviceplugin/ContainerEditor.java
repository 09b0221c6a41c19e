package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.volume.DirectoryModes;
import dev.kaptan.deviceplugin.api.DevicePlugins.ContainerEdits;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.Mount;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/** Applies a plugin's response to a container. Variables and paths that it already has win. */
record ContainerEditor(KubeletDirectory kubelet, CdiDeviceInjector cdi) {
    /** How plugins named CDI devices before the protocol had a field for them. */
    private static final String CDI_ANNOTATION = "cdi.k8s.io/";

    ContainerSpec apply(ContainerSpec spec, ContainerEdits edits) throws IOException {
        var devices = deviceNodes(spec, edits);
        var names = new ArrayList<String>();
        edits.getCdiDevicesList().forEach(device -> names.add(device.getName()));
        edits.getAnnotationsMap()
                .forEach((key, value) -> {
                    if (key.startsWith(CDI_ANNOTATION)) {
                        names.addAll(List.of(value.split(",")));
                    } else {
                        devices.add(new Device.RuntimeAnnotation(key, value));
                    }
                });
        return cdi.add(
                spec.withDevices(variables(spec, edits), mounts(spec, edits), devices), names);
    }

    private static List<EnvironmentVariable> variables(ContainerSpec spec, ContainerEdits edits) {
        var added = new TreeMap<>(edits.getEnvsMap());
        spec.env().forEach(own -> added.remove(own.name()));
        return added.entrySet().stream()
                .map(each -> new EnvironmentVariable(each.getKey(), each.getValue()))
                .toList();
    }

    /** As with the kubelet's runtime, a missing path of the host becomes a directory. */
    private List<Mount> mounts(ContainerSpec spec, ContainerEdits edits) throws IOException {
        var byPath = new LinkedHashMap<String, Mount>();
        for (var mount : edits.getMountsList()) {
            var host = hostPath(mount.getHostPath());
            byPath.computeIfAbsent(
                    mount.getContainerPath(),
                    path ->
                            mount.getReadOnly()
                                    ? Mount.readOnly(host, path)
                                    : Mount.readWrite(host, path));
        }
        spec.mounts().forEach(own -> byPath.remove(own.containerPath()));
        for (var mount : byPath.values()) {
            DirectoryModes.createIfMissing(Path.of(mount.hostPath()));
        }
        return List.copyOf(byPath.values());
    }

    private List<Device> deviceNodes(ContainerSpec spec, ContainerEdits edits) {
        var byPath = new LinkedHashMap<String, Device>();
        for (var node : edits.getDevicesList()) {
            var permissions =
                    node.getPermissions().isEmpty()
                            ? Device.DeviceNode.ALL_PERMISSIONS
                            : node.getPermissions();
            byPath.computeIfAbsent(
                    node.getContainerPath(),
                    path -> new Device.DeviceNode(hostPath(node.getHostPath()), path, permissions));
        }
        for (var own : spec.devices()) {
            if (own instanceof Device.DeviceNode node) {
                byPath.remove(node.containerPath());
            }
        }
        return new ArrayList<>(byPath.values());
    }

    private String hostPath(String named) {
        return kubelet.toHostPath(Path.of(named)).toString();
    }
}
