package dev.kaptan.standalone.manifests;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The list of objects applied from manifests. It is stored in the cluster, so that it stays
 * consistent with the objects when an older snapshot is loaded.
 */
record ManifestInventory(KubernetesClient client) {

    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "kaptan-manifests";
    private static final String OBJECTS = "objects";

    List<AppliedObjectRef> read() {
        var map = client.configMaps().inNamespace(NAMESPACE).withName(NAME).get();
        var text = map == null || map.getData() == null ? null : map.getData().get(OBJECTS);
        return text == null
                ? List.of()
                : text.lines().map(AppliedObjectRef::parse).filter(Objects::nonNull).toList();
    }

    void write(Collection<AppliedObjectRef> objects) {
        var lines = objects.stream().map(AppliedObjectRef::line).collect(Collectors.joining("\n"));
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace(NAMESPACE)
                                .withName(NAME)
                                .endMetadata()
                                .addToData(OBJECTS, lines)
                                .build())
                .fieldManager(ManifestApplier.FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply();
    }
}
