package dev.kaptan.cli.clusterfile;

import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.standalone.datadir.ClusterSetting;

import tools.jackson.databind.node.JsonNodeFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Reads one node's view of kind's {@code kubeadmConfigPatches}. As in kind, the first node reads
 * all of them but a JoinConfiguration, and the others only that.
 */
record KubeadmPatchReader(OptionsBuilder options, String node, boolean first, int nodes) {
    private static final List<String> TYPE_FIELDS = List.of("kind", "apiVersion", "metadata");

    private static final String COMPONENT_KEYS = "extraArgs extraVolumes extraEnvs";

    /** The fields of kubeadm that are not read below. It ignores those that it does not know. */
    private static final List<String> OTHER_FIELDS =
            List.of(
                    "bootstrapTokens",
                    "caCertificateValidityPeriod",
                    "caCertPath",
                    "certificateKey",
                    "certificatesDir",
                    "certificateValidityPeriod",
                    "controlPlane",
                    "discovery",
                    "dryRun",
                    "encryptionAlgorithm",
                    "featureGates",
                    "patches",
                    "proxy");

    private ComponentFlags flags() {
        return new ComponentFlags(options);
    }

    /**
     * @param own whether the patches are this node's alone
     */
    void read(FileField parent, boolean own) {
        for (var item : parent.get("kubeadmConfigPatches").items()) {
            var patch = item.embeddedYaml();
            var kind = patch.get("kind").text();
            if (applies(kind, patch.get("apiVersion").text(), own, item)) {
                read(kind, patch);
            }
        }
        for (var item : parent.get("kubeadmConfigPatchesJSON6902").items()) {
            var kind = item.get("kind").text();
            var apiVersion = item.get("group").text() + "/" + item.get("version").text();
            if (applies(kind, apiVersion, own, item)) {
                item.get("patch").embeddedYaml().items().forEach(each -> readOperation(kind, each));
            }
        }
    }

    /** kind applies a patch to the documents of its kind, and of its version if it has one. */
    private boolean applies(String kind, String apiVersion, boolean own, FileField patch) {
        var versions =
                switch (kind) {
                    case "InitConfiguration", "JoinConfiguration", "ClusterConfiguration" ->
                            "kubeadm\\.k8s\\.io/v1beta[34]";
                    case "KubeletConfiguration" -> "kubelet\\.config\\.k8s\\.io/v1beta1";
                    case "KubeProxyConfiguration" -> "kubeproxy\\.config\\.k8s\\.io/v1alpha1";
                    default -> null;
                };
        if (versions == null || !(apiVersion.isEmpty() || apiVersion.matches(versions))) {
            patch.note("has no effect, as in kind: no configuration has its kind and version");
            return false;
        }
        boolean read = first != kind.equals("JoinConfiguration");
        if (!read && own) {
            patch.note("has no effect, as in kind: this node reads no " + kind);
        }
        return read;
    }

    private void read(String kind, FileField patch) {
        patch.entries()
                .forEach((key, field) -> {
                    if (!TYPE_FIELDS.contains(key)) {
                        read(kind, key, field);
                    }
                });
    }

    /** Reads an operation of RFC 6902 as the merge patch that adds its value. */
    private void readOperation(String kind, FileField operation) {
        if (!operation.get("op").text().matches("add|replace")) {
            operation.get("op").refuse("is not supported: use add or replace");
            return;
        }
        var value = operation.get("value").value();
        for (var step :
                List.of(operation.get("path").text().replaceFirst("^/", "").split("/"))
                        .reversed()) {
            value =
                    step.matches("-|\\d+")
                            ? JsonNodeFactory.instance.arrayNode().add(value)
                            : JsonNodeFactory.instance
                                    .objectNode()
                                    .set(step.replace("~1", "/"), value);
        }
        read(kind, operation.with(value));
    }

    private void read(String kind, String key, FileField field) {
        switch (kind + "." + key) {
            case "InitConfiguration.nodeRegistration", "JoinConfiguration.nodeRegistration" ->
                    readRegistration(field);
            case "ClusterConfiguration.apiServer" -> readApiServer(field);
            case "ClusterConfiguration.controllerManager" ->
                    forEachFlag(
                            field.keys(COMPONENT_KEYS).get("extraArgs"),
                            (flag, value) -> flags().controllerManager(flag, value.text(), value));
            case "ClusterConfiguration.scheduler" -> readOtherFlags(field.keys(COMPONENT_KEYS));
            case "ClusterConfiguration.etcd" ->
                    field.keys("local").note("has no effect: Kaptan has a store of its own");
            case "ClusterConfiguration.imageRepository", "ClusterConfiguration.dns" ->
                    field.note("has no effect: the control plane and DNS need no images");
            case "ClusterConfiguration.clusterName",
                    "ClusterConfiguration.kubernetesVersion",
                    "ClusterConfiguration.controlPlaneEndpoint",
                    "InitConfiguration.localAPIEndpoint",
                    "InitConfiguration.timeouts",
                    "JoinConfiguration.timeouts" ->
                    field.note("has no effect: kubeadm does not set up Kaptan");
            case "InitConfiguration.skipPhases", "JoinConfiguration.skipPhases" ->
                    field.items().forEach(this::skipPhase);
            case "ClusterConfiguration.networking" -> {
                field.keys("podSubnet serviceSubnet dnsDomain");
                options.subnets(field);
                flags().clusterDomain(
                                field.get("dnsDomain").textOr("cluster.local"),
                                field.get("dnsDomain"));
            }
            case "KubeletConfiguration.featureGates", "KubeProxyConfiguration.featureGates" ->
                    field.entries().forEach((gate, on) -> flags().featureGate(gate, on.flag(), on));

            default -> {
                if (kind.equals("KubeletConfiguration")) {
                    flags().kubelet(flagOf(key), valueOf(field), node, field);
                } else if (kind.equals("KubeProxyConfiguration")) {
                    flags().kubeProxy(flagOf(key), valueOf(field), field);
                } else if (OTHER_FIELDS.contains(key)) {
                    flags().other(flagOf(key), valueOf(field), field);
                } else {
                    field.note("has no effect, as in kind: kubeadm has no such field");
                }
            }
        }
    }

    private void skipPhase(FileField phase) {
        switch (phase.text()) {
            case "addon/kube-proxy" ->
                    options.disableNetwork(BuiltInComponent.KUBE_PROXY, nodes, phase);
            case "addon", "addon/coredns" ->
                    phase.refuse("is not supported: Kaptan always serves DNS");
            default -> phase.note("has no effect: kubeadm does not set up Kaptan");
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
        registration.keys(
                "kubeletExtraArgs taints name ignorePreflightErrors imagePullPolicy imagePullSerial"
                        + " criSocket");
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
        server.keys(COMPONENT_KEYS + " certSANs timeoutForControlPlane");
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
