package dev.kaptan.agent.cdi;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.Mount.Propagation;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes that a CDI device makes to a container. Edits that container engines cannot apply are
 * rejected. Restrictive mount options such as {@code nosuid} are ignored instead.
 */
record CdiContainerEdits(
        List<EnvironmentVariable> env, List<Device.DeviceNode> devices, List<Mount> mounts) {

    static final CdiContainerEdits NONE = new CdiContainerEdits(List.of(), List.of(), List.of());

    private static final int PERMISSIONS = 07777;
    private static final Set<String> SUPPORTED_FIELDS = Set.of("env", "deviceNodes", "mounts");
    private static final Set<String> ACCEPTED_MOUNT_OPTIONS =
            Set.of("rw", "ro", "bind", "rbind", "nosuid", "nodev", "noexec", "private", "rprivate");
    private static final Map<String, Propagation> PROPAGATION =
            Map.of(
                    "slave", Propagation.HOST_TO_CONTAINER,
                    "rslave", Propagation.HOST_TO_CONTAINER,
                    "shared", Propagation.BIDIRECTIONAL,
                    "rshared", Propagation.BIDIRECTIONAL);

    /**
     * Parses the container edits of a CDI device.
     *
     * @param device the device name for error messages
     * @param edits the {@code containerEdits} field, which may be absent
     */
    static CdiContainerEdits of(String device, JsonNode edits) {
        try {
            return read(device, edits);
        } catch (IllegalArgumentException wrong) {
            throw PodConfigException.of(
                    "the specification of CDI device %s is invalid: %s"
                            .formatted(device, wrong.getMessage()));
        }
    }

    private static CdiContainerEdits read(String device, JsonNode edits) {
        edits.properties()
                .forEach(field -> {
                    if (!SUPPORTED_FIELDS.contains(field.getKey()) && !field.getValue().isEmpty()) {
                        throw unsupported(device, "needs " + field.getKey());
                    }
                });
        return new CdiContainerEdits(
                edits.path("env").valueStream().map(CdiContainerEdits::variable).toList(),
                edits.path("deviceNodes").valueStream().map(node -> node(device, node)).toList(),
                edits.path("mounts").valueStream().map(mount -> mount(device, mount)).toList());
    }

    private static PodConfigException unsupported(String device, String why) {
        return PodConfigException.of(
                "CDI device %s %s, which this node's container engine does not support"
                        .formatted(device, why));
    }

    private static EnvironmentVariable variable(JsonNode variable) {
        var parts = variable.asString().split("=", 2);
        return new EnvironmentVariable(parts[0], parts.length < 2 ? "" : parts[1]);
    }

    private static Device.DeviceNode node(String device, JsonNode node) {
        var path = node.path("path").asString("");
        var host = node.path("hostPath").asString(path);
        try {
            int mode = attribute(host, "mode") & PERMISSIONS;
            requireSame(device, node, "fileMode", mode);
            requireSame(device, node, "uid", attribute(host, "uid"));
            requireSame(device, node, "gid", attribute(host, "gid"));
        } catch (IOException missing) {
            throw PodConfigException.of(
                    "CDI device %s has no device file on this node: %s"
                            .formatted(device, missing.getMessage()));
        }
        return new Device.DeviceNode(
                host, path, node.path("permissions").asString(Device.DeviceNode.ALL_PERMISSIONS));
    }

    private static int attribute(String path, String name) throws IOException {
        return (Integer) Files.getAttribute(Path.of(path), "unix:" + name);
    }

    /**
     * Fails if a device node requests a different mode or owner than the host's device file has.
     * Container engines cannot change these.
     */
    private static void requireSame(String device, JsonNode node, String field, int real) {
        if (node.path(field).asInt(real) != real) {
            throw unsupported(
                    device, "needs a different %s than the host's device file".formatted(field));
        }
    }

    private static Mount mount(String device, JsonNode mount) {
        var options =
                mount.path("options").valueStream().map(JsonNode::asString).distinct().toList();
        var propagation = Propagation.NONE;
        for (var option : options) {
            if (PROPAGATION.containsKey(option)) {
                propagation = PROPAGATION.get(option);
            } else if (!ACCEPTED_MOUNT_OPTIONS.contains(option)) {
                throw unsupported(device, "needs a mount with the option " + option);
            }
        }
        var type = mount.path("type").asString("");
        if (!Set.of("", "bind", "none").contains(type)) {
            throw unsupported(device, "needs a mount of the type " + type);
        }
        return new Mount(
                mount.path("hostPath").asString(""),
                mount.path("containerPath").asString(""),
                options.contains("ro"),
                propagation,
                false);
    }

    /**
     * Merges two sets of edits and removes duplicates, which container engines reject. Duplicates
     * occur because all devices of a CDI spec inherit its common edits.
     */
    CdiContainerEdits merge(CdiContainerEdits other) {
        return new CdiContainerEdits(
                joined(env, other.env),
                joined(devices, other.devices),
                joined(mounts, other.mounts));
    }

    private static <T> List<T> joined(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
