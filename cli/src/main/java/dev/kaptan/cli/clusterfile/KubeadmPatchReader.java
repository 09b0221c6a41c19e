package dev.kaptan.cli.clusterfile;

import dev.kaptan.standalone.datadir.ClusterSetting;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Reads one node's view of kind's {@code kubeadmConfigPatches}. As in kind, the first node reads
 * all of them but a JoinConfiguration, and the others only that.
 */
record KubeadmPatchReader(OptionsBuilder options, String node, boolean first) {
    private static final List<String> TYPE_FIELDS = List.of("kind", "apiVersion", "metadata");

    private ComponentFlags flags() {
        return new ComponentFlags(options);
    }

    void read(FileField parent) {
        for (var item : parent.get("kubeadmConfigPatches").items()) {
            var patch = item.embeddedYaml();
            var kind = patch.get("kind").text();
            if (!kind.matches("(Init|Join|Cluster|Kubelet|KubeProxy)Configuration")) {
                patch.get("kind").refuse("must be one of kubeadm's configurations");
            } else if (first != kind.equals("JoinConfiguration")) {
                patch.entries()
                        .forEach((key, field) -> {
                            if (!TYPE_FIELDS.contains(key)) {
                                read(kind, key, field);
                            }
                        });
            }
        }
        if (first) {
            parent.get("kubeadmConfigPatchesJSON6902").items().forEach(this::readJsonPatch);
        }
    }

    private void readJsonPatch(FileField item) {
        for (var operation : item.get("patch").embeddedYaml().items()) {
            if (operation.get("path").text().equals("/apiServer/certSANs/-")) {
                options.addIfSet(ClusterSetting.TLS_SAN, operation.get("value"));
            } else {
                operation.get("path").refuse("is not supported: use kubeadmConfigPatches");
            }
        }
    }

    private void read(String kind, String key, FileField field) {
        switch (kind + "." + key) {
            case "InitConfiguration.nodeRegistration", "JoinConfiguration.nodeRegistration" ->
                    readRegistration(field);
            case "ClusterConfiguration.apiServer" -> readApiServer(field);
            case "ClusterConfiguration.controllerManager" ->
                    forEachFlag(
                            field.keys("extraArgs").get("extraArgs"),
                            (flag, value) -> flags().controllerManager(flag, value.text(), value));
            case "ClusterConfiguration.scheduler" -> readOtherFlags(field.keys("extraArgs"));
            case "ClusterConfiguration.etcd" -> {
                var local = field.keys("local").get("local").keys("extraArgs dataDir");
                local.get("dataDir").note("has no effect: the store is in the data directory");
                readOtherFlags(local);
            }
            case "ClusterConfiguration.imageRepository" ->
                    field.note("has no effect: the control plane needs no images");
            case "ClusterConfiguration.networking" -> {
                field.keys("podSubnet serviceSubnet dnsDomain");
                options.subnets(field);
                flags().other(
                                "cluster-domain",
                                field.get("dnsDomain").textOr("cluster.local"),
                                field.get("dnsDomain"));
            }
            case "KubeletConfiguration.featureGates", "KubeProxyConfiguration.featureGates" ->
                    field.entries().forEach((gate, on) -> flags().featureGate(gate, on.flag(), on));
            case "KubeProxyConfiguration.mode" ->
                    field.note("has no effect: Kaptan's service proxy uses nftables");
            default -> {
                if (kind.equals("KubeletConfiguration")) {
                    flags().kubelet(flagOf(key), valueOf(field), node, field);
                } else {
                    flags().other(flagOf(key), valueOf(field), field);
                }
            }
        }
    }

    /** Turns {@code imageGCHighThresholdPercent} into {@code image-gc-high-threshold-percent}. */
    private static String flagOf(String key) {
        return key.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    /** The only maps with an equivalent are those of eviction thresholds. */
    private static String valueOf(FileField field) {
        var items =
                field.value().isObject()
                        ? field.value()
                                .propertyStream()
                                .map(each -> each.getKey() + "<" + each.getValue().asString(""))
                        : field.itemsOrSelf().stream().map(each -> each.value().asString(""));
        return items.collect(Collectors.joining(","));
    }

    private void readRegistration(FileField registration) {
        registration.keys("kubeletExtraArgs taints name ignorePreflightErrors imagePullPolicy");
        forEachFlag(
                registration.get("kubeletExtraArgs"),
                (flag, value) -> flags().kubelet(flag, value.text(), node, value));
        if (!registration.get("name").textOr(node).equals(node)) {
            registration.get("name").refuse("is not supported: name the nodes with --node-names");
        }
        for (var taint : registration.get("taints").items()) {
            var value = taint.keys("key value effect").get("value").text();
            options.add(
                    ClusterSetting.NODE_TAINT,
                    taint.get("key").text()
                            + (value.isEmpty() ? "" : "=" + value)
                            + ":"
                            + taint.get("effect").text(),
                    node,
                    taint);
        }
    }

    private void readApiServer(FileField server) {
        server.keys("extraArgs extraVolumes certSANs timeoutForControlPlane");
        server.get("certSANs")
                .items()
                .forEach(name -> options.addIfSet(ClusterSetting.TLS_SAN, name));
        var volumes = server.get("extraVolumes").items();
        forEachFlag(
                server.get("extraArgs"),
                (flag, value) ->
                        flags().apiServer(
                                        flag,
                                        value.text(),
                                        file -> options.onHost(node, onNode(file, volumes)),
                                        value));
    }

    private static Path onNode(Path file, List<FileField> volumes) {
        return volumes.stream()
                .filter(volume -> file.startsWith(volume.get("mountPath").text()))
                .map(volume ->
                        Path.of(volume.get("hostPath").text())
                                .resolve(Path.of(volume.get("mountPath").text()).relativize(file)))
                .findFirst()
                .orElse(file);
    }

    private void readOtherFlags(FileField component) {
        forEachFlag(
                component.get("extraArgs"),
                (flag, value) -> flags().other(flag, value.text(), value));
    }

    /** The flags are a map in kubeadm's v1beta3, and a list in v1beta4. */
    private static void forEachFlag(FileField flags, BiConsumer<String, FileField> action) {
        if (flags.value().isArray()) {
            flags.items()
                    .forEach(each ->
                            action.accept(
                                    each.keys("name value").get("name").text(), each.get("value")));
        } else {
            flags.entries().forEach(action);
        }
    }
}
