package dev.kaptan.cli.clusterfile;

import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.PortMapping;

import tools.jackson.databind.node.MissingNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a file of kind's API {@code kind.x-k8s.io/v1alpha4}. */
record KindFileReader(OptionsBuilder options) {
    private static final String PATCHES = " kubeadmConfigPatches kubeadmConfigPatchesJSON6902";
    private static final String CONTROL_PLANE = "control-plane";

    /** These change where containerd keeps things, or turn on what Kaptan does anyway. */
    private static final List<String> CONTAINERD_INTERNALS =
            List.of(
                    "version",
                    "config_path",
                    "snapshotter",
                    "discard_unpacked_layers",
                    "disable_snapshot_annotations",
                    "enable_cdi",
                    "max_concurrent_downloads",
                    "sandbox_image",
                    "SystemdCgroup",
                    "systemd_cgroup",
                    "restrict_oom_score_adj",
                    "image_pull_progress_timeout",
                    "use_local_image_pull",
                    "tolerate_missing_hugetlb_controller",
                    "enable_unprivileged_ports",
                    "enable_unprivileged_icmp",
                    "metrics",
                    "debug");

    void read(FileField file) {
        file.keys(
                "apiVersion kind name nodes networking featureGates runtimeConfig"
                        + " containerdConfigPatches containerdConfigPatchesJSON6902"
                        + PATCHES);
        var name = options.foreignName(file.get("name"), "kind");
        options.add(ClusterSetting.CONTEXT, "kind-" + name, file.get("name"));
        var nodes = nameNodes(name, file.get("nodes"));
        nodes.values().forEach(node -> options.releaseOf(node.get("image")));
        nodes.forEach(this::readNode);
        boolean first = true;
        for (var node : nodes.entrySet()) {
            var patches = new KubeadmPatchReader(options, node.getKey(), first, nodes.size());
            patches.read(file, false);
            patches.read(node.getValue(), true);
            first = false;
        }
        readNetworking(file.get("networking"), nodes.size());
        var flags = new ComponentFlags(options);
        file.get("featureGates")
                .entries()
                .forEach((gate, on) -> flags.featureGate(gate, on.flag(), on));
        file.get("runtimeConfig")
                .entries()
                .forEach((api, on) -> flags.runtimeConfig(api, on.flag(), on));
        var firstNode = nodes.keySet().stream().findFirst().orElse("");
        file.get("containerdConfigPatches")
                .items()
                .forEach(patch -> readContainerd("", patch.toml(patch.text()), firstNode));
        file.get("containerdConfigPatchesJSON6902").refuseIfSet("use containerdConfigPatches");
    }

    /** Returns the nodes by kind's names for them, those of the control plane first. */
    private Map<String, FileField> nameNodes(String cluster, FileField list) {
        var all =
                list.items().isEmpty()
                        ? List.of(list.with(MissingNode.getInstance()))
                        : list.items();
        var nodes = new LinkedHashMap<String, FileField>();
        var names = new ArrayList<List<String>>();
        for (var role : List.of(CONTROL_PLANE, "worker")) {
            var ofRole = new ArrayList<String>();
            for (var node : all) {
                if (node.get("role").textOr(CONTROL_PLANE).equals(role)) {
                    ofRole.add(cluster + "-" + role + (ofRole.isEmpty() ? "" : ofRole.size() + 1));
                    nodes.put(ofRole.getLast(), node);
                }
            }
            names.add(ofRole);
        }
        all.stream()
                .filter(node -> !nodes.containsValue(node))
                .forEach(node -> node.get("role").refuse("must be control-plane or worker"));
        options.nodes(names.getFirst(), names.getLast(), list);
        return nodes;
    }

    private void readNode(String name, FileField node) {
        node.keys("role image labels extraMounts extraPortMappings" + PATCHES);
        options.labels(node.get("labels"), name);
        for (var mount : node.get("extraMounts").items()) {
            mount.keys("hostPath containerPath readOnly selinuxRelabel propagation");
            options.mounts()
                    .read(
                            mount.get("hostPath").text(),
                            mount.get("containerPath").text(),
                            mount.get("readOnly").flag(),
                            name,
                            mount);
        }
        for (var port : node.get("extraPortMappings").items()) {
            port.keys("containerPort hostPort listenAddress protocol");
            var target = port.get("containerPort").text();
            var hostPort = port.get("hostPort").text();
            if (hostPort.matches("0?|-1")) {
                port.note("has no hostPort, and gets " + target + " rather than a random one");
                hostPort = target;
            }
            var address = ipv4(port.get("listenAddress"));
            options.add(
                    ClusterSetting.PUBLISH,
                    "%s:%s:%s/%s"
                            .formatted(
                                    address, hostPort, target, port.get("protocol").textOr("TCP")),
                    name,
                    port);
        }
    }

    /** Ports are published over IPv4. */
    private static String ipv4(FileField address) {
        var counterpart = Map.of("::", "0.0.0.0", "::1", PortMapping.LOCALHOST).get(address.text());
        if (counterpart == null) {
            return address.textOr(PortMapping.LOCALHOST);
        }
        address.note("is %s instead".formatted(counterpart));
        return counterpart;
    }

    private void readNetworking(FileField networking, int nodes) {
        networking.keys(
                "ipFamily apiServerAddress apiServerPort podSubnet serviceSubnet disableDefaultCNI"
                        + " kubeProxyMode dnsSearch");
        options.addIfSet(ClusterSetting.IP_FAMILY, networking.get("ipFamily"));
        options.apiServer(networking.get("apiServerAddress"), networking.get("apiServerPort"));
        options.subnets(networking);
        networking.get("dnsSearch").refuseIfSet("Pods get the search domains of the host");
        if (networking.get("disableDefaultCNI").flag()) {
            options.disableNetwork(
                    BuiltInComponent.CNI, nodes, networking.get("disableDefaultCNI"));
        }
        var mode = networking.get("kubeProxyMode");
        if (mode.text().equals("none")) {
            options.disableNetwork(BuiltInComponent.KUBE_PROXY, nodes, mode);
        } else if (!mode.text().equals("nftables")) {
            mode.note("has no effect: Kaptan's service proxy uses nftables");
        }
    }

    private void readContainerd(String key, FileField field, String node) {
        if (key.equals("mirrors")) {
            options.registries().readMirrors(field);
        } else if (key.equals("configs")) {
            options.registries().readConfigs(field, node);
        } else if (CONTAINERD_INTERNALS.contains(key)) {
            field.note("has no effect: Kaptan configures its engine itself");
        } else if (field.value().isObject()) {
            field.entries().forEach((inner, value) -> readContainerd(inner, value, node));
        } else if (field.isSet()) {
            field.refuse("is not supported: Kaptan configures its engine itself");
        }
    }
}
