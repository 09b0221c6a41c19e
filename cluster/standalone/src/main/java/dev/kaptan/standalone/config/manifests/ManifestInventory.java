package dev.kaptan.standalone.config.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of objects applied from manifests. It is stored in the cluster, so that it stays
 * consistent with the objects when an older snapshot is loaded.
 *
 * @param node the name of a joined control plane node, which has its own directory and so its own
 *     list; null on the cluster's first host
 */
record ManifestInventory(KubernetesClient client, @Nullable String node) {

    static final String NAMESPACE = "kube-system";
    static final String NAME = "kaptan-manifests";
    private static final String OBJECTS = "objects";

    /** A ConfigMap holds 1 MiB. */
    private static final long MAX_BYTES = 1_040_000;

    /** The objects of this host, and those of the other control plane nodes. */
    record Lists(List<AppliedObjectRef> own, List<AppliedObjectRef> others) {

        long freeBytes() {
            return MAX_BYTES
                    - Stream.concat(own.stream(), others.stream())
                            .mapToLong(ManifestInventory::bytes)
                            .sum();
        }
    }

    /** Returns the space that an object takes in a list. */
    static long bytes(AppliedObjectRef object) {
        return object.line().getBytes(UTF_8).length + 1;
    }

    Lists read() {
        var map = client.configMaps().inNamespace(NAMESPACE).withName(NAME).get();
        var data =
                map == null || map.getData() == null
                        ? new HashMap<String, String>()
                        : new HashMap<>(map.getData());
        var own = data.remove(OBJECTS + suffix());
        return new Lists(parse(own == null ? "" : own), parse(String.join("\n", data.values())));
    }

    private static List<AppliedObjectRef> parse(String text) {
        return text.lines().map(AppliedObjectRef::parse).filter(Objects::nonNull).toList();
    }

    /** Gives each host its own key and field manager, so that it cannot remove another's list. */
    private String suffix() {
        return node == null ? "" : "." + node;
    }

    void write(Collection<AppliedObjectRef> objects) {
        var lines = objects.stream().map(AppliedObjectRef::line).collect(Collectors.joining("\n"));
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace(NAMESPACE)
                                .withName(NAME)
                                .endMetadata()
                                .addToData(OBJECTS + suffix(), lines)
                                .build())
                .fieldManager(ManifestApplier.FIELD_MANAGER + suffix())
                .forceConflicts()
                .serverSideApply();
    }
}
