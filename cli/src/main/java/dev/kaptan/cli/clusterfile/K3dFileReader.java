package dev.kaptan.cli.clusterfile;

import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.PortMapping;
import dev.kaptan.standalone.engine.DockerVolumes;
import dev.kaptan.standalone.platform.UserDirectories;

import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a file of k3d's APIs {@code k3d.io/v1alpha2} to {@code v1alpha5}. */
final class K3dFileReader {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern FILTER =
            Pattern.compile(
                    "(server|agent|all|loadbalancer)s?(?:[:\\[](\\*|[-\\d,]+)]?)?(?::(?:direct|proxy))?");
    private static final Pattern PORTS =
            Pattern.compile(
                    "(?:([\\d.]+):(?=.*:))?(?:(\\d{1,5})(?:-\\d+)?:)?(\\d{1,5})(?:-(\\d{1,5}))?(/\\w+)?");

    /** k3d's short names for paths of a node. */
    private static final Map<String, String> SHORTCUTS =
            Map.of(
                    "k3s-storage", MountReader.K3S_STORAGE,
                    "k3s-manifests", MountReader.K3S_MANIFESTS,
                    "k3s-manifests-custom", MountReader.K3S_MANIFESTS + "/custom",
                    "k3s-registry-config", MountReader.K3S_REGISTRIES);

    private static final String OF_DOCKER = "has no effect: Kaptan's nodes are not containers";
    private static final int MAX_RANGE = 100;

    private final OptionsBuilder options;
    private final ComponentFlags flags;
    private List<String> servers = List.of();
    private List<String> agents = List.of();

    K3dFileReader(OptionsBuilder options) {
        this.options = options;
        this.flags = new ComponentFlags(options);
    }

    /** Replaces environment variables, as k3d does. One that is not set is empty. */
    static String expand(String text, Map<String, String> environment) {
        return VARIABLE.matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                environment.getOrDefault(
                                        Objects.requireNonNullElse(found.group(1), found.group(2)),
                                        "")));
    }

    void read(FileField file) {
        file.keys(
                "apiVersion kind name metadata servers agents kubeAPI image network subnet token"
                        + " volumes ports labels env files registries hostAliases options");
        var named =
                file.get("metadata").isSet() ? file.get("metadata").get("name") : file.get("name");
        var prefix = "k3d-" + options.foreignName(named, "k3s-default").replaceFirst("^k3d-", "");
        servers =
                names(prefix + "-server-", file.get("servers").count(1, OptionsBuilder.MAX_NODES));
        agents = names(prefix + "-agent-", file.get("agents").count(0, OptionsBuilder.MAX_NODES));
        options.nodes(servers, agents, file.get("servers"));
        if (servers.isEmpty()) {
            return;
        }
        options.add(ClusterSetting.CONTEXT, prefix, named);
        options.releaseOf(file.get("image"));
        var api = file.get("kubeAPI").keys("host hostIP hostPort");
        options.apiServer(api.get("hostIP"), api.get("hostPort"));
        options.addIfSet(ClusterSetting.TLS_SAN, api.get("host"));
        Stream.of("network", "subnet", "token", "labels")
                .forEach(key -> file.get(key).note(OF_DOCKER));
        file.get("env").note("has no effect: Kaptan's nodes have the environment of kaptan up");
        file.get("files").items().forEach(this::readFile);
        addHost("host-gateway host.k3d.internal", file);
        for (var alias : file.get("hostAliases").items()) {
            var address = alias.keys("ip hostnames").get("ip").text();
            alias.get("hostnames")
                    .items()
                    .forEach(name -> addHost(address + " " + name.text(), name));
        }
        file.get("volumes").items().forEach(this::readVolume);
        file.get("ports").items().forEach(this::readPort);
        readRegistries(file.get("registries").keys("create use config"));
        readOptions(file.get("options").keys("k3d k3s kubeconfig runtime"));
    }

    private void addHost(String line, FileField field) {
        options.append("kaptan.agent.service-proxy.dns-hosts", line, field);
    }

    private static String expandShortcut(String target) {
        var parts = target.split("/", 2);
        return SHORTCUTS.getOrDefault(parts[0], parts[0])
                + (parts.length > 1 ? "/" + parts[1] : "");
    }

    /** As in k3d, the source is relative to the cluster file. */
    private void readFile(FileField entry) {
        var source = entry.keys("description source destination nodeFilters").get("source");
        var file =
                source.text().contains("\n")
                        ? null
                        : Path.of(entry.report().file()).resolveSibling(source.text());
        if (file == null || !Files.isRegularFile(file)) {
            source.refuse("is not supported: it must name a file");
            return;
        }
        var target = expandShortcut(entry.get("destination").text());
        nodesOf(entry)
                .forEach(
                        node -> options.mounts().read(file.toString(), target, true, node, source));
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> prefix.toLowerCase(Locale.ROOT) + i)
                .toList();
    }

    /**
     * Returns the nodes of an entry's filters; all if it has none. The load balancer is the first.
     */
    private List<String> nodesOf(FileField entry) {
        var all = Stream.concat(servers.stream(), agents.stream()).toList();
        var filters = entry.get("nodeFilters").items();
        var chosen = new LinkedHashSet<String>();
        for (var filter : filters) {
            var parts = FILTER.matcher(filter.text());
            if (!parts.matches()) {
                filter.refuse("must be like server:0, agent:*, all or loadbalancer");
                continue;
            }
            var group =
                    switch (parts.group(1)) {
                        case "server" -> servers;
                        case "agent" -> agents;
                        case "all" -> all;
                        default -> servers.subList(0, 1);
                    };
            IntStream.range(0, group.size())
                    .filter(i -> selects(parts.group(2), i))
                    .forEach(i -> chosen.add(group.get(i)));
        }
        return filters.isEmpty() ? all : List.copyOf(chosen);
    }

    /**
     * @param subset such as {@code 0,2-4} or {@code *}
     */
    private static boolean selects(@Nullable String subset, int index) {
        return subset == null
                || subset.equals("*")
                || Stream.of(subset.split(","))
                        .map(range -> range.split("-", -1))
                        .anyMatch(ends ->
                                NumberUtils.toInt(ends[0], 0) <= index
                                        && index
                                                <= NumberUtils.toInt(
                                                        ends[ends.length - 1], Integer.MAX_VALUE));
    }

    private void readVolume(FileField entry) {
        var volume = entry.keys("volume nodeFilters").get("volume");
        var parts = volume.text().split(":", -1);
        var target = expandShortcut(parts[Math.min(1, parts.length - 1)]);
        boolean named = parts[0].matches("\\w[-\\w.]*");
        if (named && target.equals(MountReader.K3S_STORAGE)) {
            volume.note("has no effect: claims are in the data directory");
            return;
        }
        var source =
                named && !MountReader.isState(Path.of(target))
                        ? namedVolume(parts[0], volume).toString()
                        : parts[0];
        boolean readOnly = parts.length > 2 && List.of(parts[2].split(",")).contains("ro");
        nodesOf(entry)
                .forEach(node -> options.mounts().read(source, target, readOnly, node, volume));
    }

    /**
     * Returns the directory of Docker's volume. If there is none, k3d would create it, so a
     * directory takes its place: it too is shared by all that name it, and outlives the cluster.
     */
    private static Path namedVolume(String name, FileField field) {
        var own = UserDirectories.data().resolve("kaptan-volumes").resolve(name);
        try {
            return Objects.requireNonNullElse(DockerVolumes.directoryOf(name), own);
        } catch (IOException e) {
            field.refuse("cannot mount the volume %s: %s".formatted(name, e.getMessage()));
            return own;
        }
    }

    private void readPort(FileField entry) {
        var port = entry.keys("port nodeFilters").get("port");
        var parts = PORTS.matcher(port.text());
        if (!parts.matches()) {
            port.refuse("must be [ADDRESS:]HOST_PORT:NODE_PORT[/udp], or ranges of them");
            return;
        }
        var address = Objects.requireNonNullElse(parts.group(1), PortMapping.LOCALHOST);
        int first = Integer.parseInt(parts.group(3));
        int last = NumberUtils.toInt(parts.group(4), first);
        int shift = NumberUtils.toInt(parts.group(2), first) - first;
        if (shift == 0 && last > first && ComponentFlags.areNodePorts(first, last)) {
            port.note("is not needed: all node ports are on localhost");
        } else if (last - first >= MAX_RANGE) {
            port.refuse("is not supported: a range can have at most %d ports".formatted(MAX_RANGE));
        } else {
            var node = nodesOf(entry).stream().findFirst().orElse(servers.getFirst());
            for (int each = first; each <= last; each++) {
                options.add(
                        ClusterSetting.PUBLISH,
                        "%s:%d:%d%s"
                                .formatted(
                                        address,
                                        each + shift,
                                        each,
                                        Objects.requireNonNullElse(parts.group(5), "")),
                        node,
                        port);
            }
        }
    }

    private void readRegistries(FileField registries) {
        var create = registries.get("create");
        if (create.value().isObject() || create.flag()) {
            var port = create.get("hostPort").textOr("random").replace("random", "5000");
            options.add(ClusterSetting.LOCAL_REGISTRY, port, create);
            if (create.value().isObject()) {
                create.keys("name host hostPort proxy volumes image enforcePortMatch");
                create.get("proxy").note("has no effect: the local registry caches nothing");
                create.get("volumes")
                        .note("has no effect: the registry keeps its images in the data directory");
                create.get("image")
                        .note("has no effect: the local registry is CNCF Distribution 2");
                Stream.of("5000", port)
                        .distinct()
                        .forEach(alias ->
                                alias(
                                        create.get("name").text() + ":" + alias,
                                        port,
                                        create.get("name")));
            }
        }
        for (var used : registries.get("use").items()) {
            alias(used.text(), used.text().replaceFirst(".*:", ""), used);
        }
        var config = registries.get("config");
        if (!config.text().isEmpty()) {
            options.registries()
                    .readK3s(
                            config.text().contains("\n")
                                    ? config
                                    : config.contentOf(Path.of(config.text())),
                            servers.getFirst());
        }
    }

    private void alias(String registry, String localPort, FileField field) {
        if (!field.text().isEmpty()) {
            options.registries().alias(registry, localPort, field);
        }
    }

    private void readOptions(FileField all) {
        all.get("k3d")
                .keys(
                        "wait timeout disableLoadbalancer disableImageVolume disableRollback"
                                + " disableHostIPInjection loadbalancer");
        all.get("k3d").get("loadbalancer").note(OF_DOCKER);
        var kubeconfig = all.get("kubeconfig").keys("updateDefaultKubeconfig switchCurrentContext");
        if (kubeconfig.entries().values().stream().anyMatch(each -> !each.flag())) {
            options.remove(ClusterSetting.CONTEXT);
            kubeconfig.note(
                    "leaves your kubeconfig alone: kaptan kubeconfig --merge adds the cluster");
        }
        var runtime =
                all.get("runtime")
                        .keys("gpuRequest serversMemory agentsMemory labels ulimits hostPidMode");
        runtime.get("gpuRequest").refuseIfSet("Pods get the host's devices from a device plugin");
        Stream.of("serversMemory", "agentsMemory", "labels", "ulimits", "hostPidMode")
                .forEach(key -> runtime.get(key).note(OF_DOCKER));
        var k3s = all.get("k3s").keys("extraArgs extraServerArgs extraAgentArgs nodeLabels");
        for (var entry : k3s.get("nodeLabels").items()) {
            var label = entry.keys("label nodeFilters").get("label");
            nodesOf(entry).forEach(node -> flags.kubelet("node-label", label.text(), node, label));
        }
        k3s.get("extraArgs")
                .items()
                .forEach(each ->
                        readArgument(each.keys("arg nodeFilters").get("arg"), nodesOf(each)));
        k3s.get("extraServerArgs").items().forEach(each -> readArgument(each, servers));
        k3s.get("extraAgentArgs").items().forEach(each -> readArgument(each, agents));
    }

    /** Returns the name and the value of {@code --name=value}. A name alone means true. */
    private static List<String> split(String argument) {
        var parts = argument.strip().replaceFirst("^--", "").split("[= ]", 2);
        return List.of(
                parts[0], parts.length == 1 ? "true" : parts[1].replaceAll("^[\"']|[\"']$", ""));
    }

    private void readArgument(FileField field, List<String> nodes) {
        var flag = split(field.text()).getFirst();
        var value = split(field.text()).getLast();
        var inner = split(value);
        switch (flag) {
            case "disable", "no-deploy" ->
                    Stream.of(value.split(",")).forEach(addOn -> disable(addOn, field));
            case "tls-san" -> options.add(ClusterSetting.TLS_SAN, value, field);
            case "cluster-cidr" -> options.subnet(ClusterSetting.POD_CIDR, value, field);
            case "service-cidr" -> options.subnet(ClusterSetting.SERVICE_CIDR, value, field);
            case "node-label", "node-taint" ->
                    nodes.forEach(node -> flags.kubelet(flag, value, node, field));
            case "kubelet-arg" ->
                    nodes.forEach(
                            node -> flags.kubelet(inner.getFirst(), inner.getLast(), node, field));
            case "kube-apiserver-arg" ->
                    flags.apiServer(
                            inner.getFirst(),
                            inner.getLast(),
                            file -> options.onHost(servers.getFirst(), file),
                            field);
            case "kube-controller-manager-arg" ->
                    flags.controllerManager(inner.getFirst(), inner.getLast(), field);
            case "kube-proxy-arg" -> flags.kubeProxy(inner.getFirst(), inner.getLast(), field);
            case "cluster-domain" -> flags.clusterDomain(value, field);
            case "kube-scheduler-arg" -> flags.other(inner.getFirst(), inner.getLast(), field);
            case "disable-kube-proxy" ->
                    options.disableNetwork(
                            BuiltInComponent.KUBE_PROXY, servers.size() + agents.size(), field);
            case "flannel-backend" -> {
                if (value.equals("none")) {
                    options.disableNetwork(
                            BuiltInComponent.CNI, servers.size() + agents.size(), field);
                }
            }
            case "disable-network-policy" ->
                    field.note("has an effect only together with --flannel-backend=none");
            case "disable-helm-controller",
                    "disable-cloud-controller",
                    "cluster-init",
                    "snapshotter",
                    "etcd-arg",
                    "flannel-iface",
                    "prefer-bundled-bin",
                    "egress-selector-mode",
                    "embedded-registry",
                    "https-listen-port",
                    "token",
                    "write-kubeconfig-mode" ->
                    field.note("has no effect: it configures a part of k3s");
            default -> flags.other(flag, value, field);
        }
    }

    private void disable(String addOn, FileField field) {
        switch (addOn) {
            case "traefik" ->
                    options.add(ClusterSetting.DISABLE, BuiltInComponent.INGRESS.key(), field);
            case "servicelb", "local-storage" -> options.add(ClusterSetting.DISABLE, addOn, field);
            case "metrics-server" ->
                    field.note(
                            "has no effect: a metrics-server that you install replaces the built-in"
                                    + " API");
            case "coredns" -> field.refuse("is not supported: Kaptan always serves DNS");
            default -> field.note("has no effect: Kaptan has no " + addOn);
        }
    }
}
