package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.NodeScoped;
import dev.kaptan.standalone.datadir.PortMapping;
import dev.kaptan.standalone.join.NodeRoles;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the options of a file. It refuses an invalid value at the field from which it came. */
final class OptionsBuilder {
    /** A file describes these whole. The others follow from the host, or cannot change. */
    static final Set<ClusterSetting> RESET_IF_OMITTED =
            Stream.concat(
                            EnumSet.range(ClusterSetting.NODES, ClusterSetting.SET).stream(),
                            Stream.of(ClusterSetting.DISABLE, ClusterSetting.MANIFESTS))
                    .collect(Collectors.toUnmodifiableSet());

    static final int MAX_NODES = 50;

    private static final Pattern IMAGE_VERSION =
            Pattern.compile("(.*/)?(kindest/node|rancher/k3s)(:v(\\d+\\.\\d+)\\..*|:latest|)");

    private final Path base;
    private final Map<ClusterSetting, String> flags;
    private final Map<ClusterSetting, List<String>> values = new EnumMap<>(ClusterSetting.class);
    private final MountReader mounts = new MountReader(this);
    private final RegistryReader registries = new RegistryReader(this);
    private @Nullable String name;

    OptionsBuilder(Path base, @Nullable String name, Map<ClusterSetting, String> flags) {
        this.base = base;
        this.name = name;
        this.flags = flags;
    }

    MountReader mounts() {
        return mounts;
    }

    RegistryReader registries() {
        return registries;
    }

    @Nullable String name() {
        return name;
    }

    /** Takes the file's name unless the command line has one, and returns it or the fallback. */
    String name(FileField field, String fallback) {
        if (name == null && !field.text().isEmpty()) {
            name = field.text();
        }
        return Objects.requireNonNullElse(name, fallback);
    }

    /** Like {@link #name}, for kind and k3d, whose names may have capitals and dots. */
    String foreignName(FileField field, String fallback) {
        boolean fromFile = name == null;
        var original = name(field, fallback);
        var valid = original.toLowerCase(Locale.ROOT).replace('.', '-');
        if (fromFile && !valid.equals(original)) {
            name = valid;
            field.note("is %s for --name".formatted(valid));
        }
        return original;
    }

    Map<ClusterSetting, String> settings() {
        var settings = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        RESET_IF_OMITTED.forEach(setting -> settings.put(setting, ClusterConfig.NONE));
        values.forEach((setting, items) -> settings.put(setting, setting.join(items)));
        return settings;
    }

    /** Adds an item to a list, or replaces a single value. */
    void add(ClusterSetting setting, String value, FileField field) {
        if (flags.containsKey(setting)) {
            return;
        }
        try {
            var normal = setting.normalize(value, base);
            if (setting.separator() == null) {
                values.remove(setting);
            }
            values.computeIfAbsent(setting, _ -> new ArrayList<>()).add(normal);
            setting.split(normal).forEach(item -> noteExposure(setting, item, field));
        } catch (IllegalArgumentException e) {
            field.refuse("is invalid: " + e.getMessage());
        }
    }

    void add(ClusterSetting setting, String value, String node, FileField field) {
        add(setting, new NodeScoped(value, node).toString(), field);
    }

    void remove(ClusterSetting setting) {
        values.remove(setting);
    }

    void addIfSet(ClusterSetting setting, FileField field) {
        if (!field.text().isEmpty()) {
            add(setting, field.text(), field);
        }
    }

    /** A file from someone else must not reach into the host unnoticed. */
    private void noteExposure(ClusterSetting setting, String item, FileField field) {
        switch (setting) {
            case NODE_MOUNT ->
                    noteMount(
                            NodeMount.parse(NodeScoped.parse(item).value(), Path.of("")).hostPath(),
                            field);
            case MOUNT -> noteMount(Path.of(item), field);
            case DOCKER_LOGIN -> field.note("lets all Pods pull with the logins of " + item);
            case PLUGINS -> field.note("runs the jars in " + item);
            case PUBLISH -> {
                var mapping = PortMapping.parse(item);
                if (!mapping.isOnLoopback()) {
                    field.note(
                            "opens port %d to other hosts, at %s"
                                    .formatted(mapping.hostPort(), mapping.address()));
                }
            }
            case APISERVER_ADVERTISE_ADDRESS, ALLOW_EXTERNAL_TRAFFIC -> {
                if (!item.equals("false")) {
                    field.note("opens the cluster's ports to other hosts");
                }
            }
            default -> {}
        }
    }

    private void noteMount(Path path, FileField field) {
        if (mounts.missing().contains(path)) {
            field.note("creates and mounts the host's " + path);
        } else if (Files.exists(path)) {
            field.note("mounts the host's " + path);
        } else {
            field.refuse("mounts " + path + ", which does not exist");
        }
    }

    /** Returns the path on the host of a file in one of a node's mounts, or null. */
    @Nullable Path onHost(String node, Path file) {
        return ClusterConfig.DEFAULTS
                .withList(
                        ClusterSetting.NODE_MOUNT,
                        values.getOrDefault(ClusterSetting.NODE_MOUNT, List.of()))
                .list(ClusterSetting.NODE_MOUNT, node)
                .stream()
                .map(each -> NodeMount.parse(each, base))
                .filter(mount -> file.startsWith(mount.nodePath()))
                .map(mount -> mount.hostPath().resolve(mount.nodePath().relativize(file)))
                .findFirst()
                .orElse(null);
    }

    /** The first of kind's and k3d's nodes runs the control plane. The others only get the role. */
    void nodes(List<String> controlPlanes, List<String> workers, FileField field) {
        var all = Stream.concat(controlPlanes.stream(), workers.stream()).toList();
        if (controlPlanes.isEmpty() || all.size() > MAX_NODES) {
            field.refuse(
                    "must have a control plane node, and at most %d nodes".formatted(MAX_NODES));
            return;
        }
        add(ClusterSetting.NODES, Integer.toString(all.size()), field);
        add(ClusterSetting.NODE_NAMES, String.join(",", all), field);
        for (var node : controlPlanes.subList(1, controlPlanes.size())) {
            add(ClusterSetting.NODE_LABEL, NodeRoles.CONTROL_PLANE + "=", node, field);
            field.note(
                    "has several control plane nodes: they get the role, but share one control"
                            + " plane");
        }
    }

    /** Takes the release from the tag of a node image, unless the command line has one. */
    void releaseOf(FileField image) {
        var parts = IMAGE_VERSION.matcher(image.text().replaceFirst("@sha256:.*", ""));
        var advice =
                ": pass --kubernetes-version with one of "
                        + String.join(", ", KubernetesRelease.versions());
        if (image.text().isEmpty() || flags.containsKey(ClusterSetting.KUBERNETES_VERSION)) {
            return;
        }
        if (!parts.matches()) {
            image.refuse(
                    "is not supported, because Kaptan's nodes have no image"
                            + advice
                            + " to start without it");
        } else if (parts.group(4) != null) {
            var earlier =
                    values.getOrDefault(ClusterSetting.KUBERNETES_VERSION, List.of(parts.group(4)));
            if (KubernetesRelease.versions().contains(parts.group(4))
                    && earlier.contains(parts.group(4))) {
                add(ClusterSetting.KUBERNETES_VERSION, parts.group(4), image);
            } else {
                image.refuse("asks for Kubernetes " + parts.group(4) + advice);
            }
        }
    }

    KubernetesRelease release() {
        var chosen = values.get(ClusterSetting.KUBERNETES_VERSION);
        return ClusterConfig.DEFAULTS
                .withList(
                        ClusterSetting.KUBERNETES_VERSION,
                        Objects.requireNonNullElse(chosen, List.of()))
                .with(flags)
                .release();
    }

    /** The address has no effect on the clients of this host, which use loopback. */
    void apiServer(FileField address, FileField port) {
        if (!address.text().matches("|127\\.0\\.0\\.1|localhost")) {
            address.note(
                    "is 127.0.0.1 instead: --apiserver-advertise-address opens the cluster to other"
                            + " hosts");
        }
        if (!port.text().matches("0?|-1|random")) {
            add(ClusterSetting.PORT, port.text(), port);
        }
    }

    /** Takes the IPv4 part of a subnet. */
    void subnet(ClusterSetting setting, String ranges, FileField field) {
        for (var range : ranges.isEmpty() ? new String[0] : ranges.split(",", -1)) {
            if (range.contains(":")) {
                field.note("has an IPv6 range, which Kaptan derives from the IPv4 range instead");
            } else if (range.strip().matches(".*/([89]|1[01])")) {
                field.note("is wider than a cluster needs, which takes its first /12");
                add(setting, range.strip().replaceFirst("\\d+$", "12"), field);
            } else {
                add(setting, range.strip(), field);
            }
        }
    }

    /** Leaves the Pod network or the service proxy to an add-on. */
    void disableNetwork(BuiltInComponent part, int nodes, FileField field) {
        var disabled = flags.getOrDefault(ClusterSetting.DISABLE, part.key());
        if (!ClusterSetting.DISABLE.split(disabled).contains(part.key())) {
            field.note("has no effect: --disable overrides it, so install no other " + part.key());
            return;
        }
        if (nodes > 1) {
            field.refuse(
                    "is not supported with several nodes: another %s runs only on a cluster of one. Pass --disable none to keep Kaptan's, with its NetworkPolicies"
                            .formatted(part.key()));
        }
        add(ClusterSetting.DISABLE, part.key(), field);
        add(ClusterSetting.ENGINE, "embedded", field);
    }

    /** Adds the ranges of a {@code networking} section, which kind and kubeadm share. */
    void subnets(FileField networking) {
        var pods = networking.get("podSubnet");
        var services = networking.get("serviceSubnet");
        subnet(ClusterSetting.POD_CIDR, pods.text(), pods);
        subnet(ClusterSetting.SERVICE_CIDR, services.text(), services);
    }

    /** Adds an item to a property that is a list. */
    void append(String property, String item, FileField field) {
        var earlier =
                ClusterConfig.pairs(values.getOrDefault(ClusterSetting.SET, List.of()))
                        .get(property);
        values.getOrDefault(ClusterSetting.SET, new ArrayList<>()).remove(property + "=" + earlier);
        add(
                ClusterSetting.SET,
                property + "=" + (earlier == null ? "" : earlier + ",") + item,
                field);
    }

    void labels(FileField map, String node) {
        map.entries()
                .forEach((key, value) ->
                        add(ClusterSetting.NODE_LABEL, key + "=" + value.text(), node, value));
    }
}
