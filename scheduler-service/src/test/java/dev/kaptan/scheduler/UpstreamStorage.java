package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.scheduler.api.ScriptedServer;
import dev.kaptan.scheduler.device.InformerDeviceLookup;
import dev.kaptan.scheduler.volume.InformerCsiVolumeLimits;
import dev.kaptan.scheduler.volume.InformerVolumeLookup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The PersistentVolumeClaims, PersistentVolumes and classes of an upstream test case, in informer
 * caches fed by a scripted API server.
 */
final class UpstreamStorage implements AutoCloseable {

    private static final Map<String, String> LISTS =
            Map.of(
                    "PersistentVolumeClaim", "/api/v1/persistentvolumeclaims",
                    "PersistentVolume", "/api/v1/persistentvolumes",
                    "StorageClass", "/apis/storage.k8s.io/v1/storageclasses",
                    "CSINode", "/apis/storage.k8s.io/v1/csinodes",
                    "VolumeAttachment", "/apis/storage.k8s.io/v1/volumeattachments",
                    "CSIDriver", "/apis/storage.k8s.io/v1/csidrivers",
                    "CSIStorageCapacity", "/apis/storage.k8s.io/v1/csistoragecapacities",
                    "ResourceClaim", "/apis/resource.k8s.io/v1/resourceclaims",
                    "ResourceSlice", "/apis/resource.k8s.io/v1/resourceslices",
                    "DeviceClass", "/apis/resource.k8s.io/v1/deviceclasses");

    final InformerVolumeLookup volumes;
    final InformerCsiVolumeLimits limits;
    final InformerDeviceLookup devices;

    private final ScriptedServer api = new ScriptedServer();
    private final KubernetesClient client = api.client();
    private final SharedInformers informers =
            new SharedInformers(client, SkippedObjectListener.toLog());

    UpstreamStorage(Map<String, Object> input) throws IOException, InterruptedException {
        var objects = (List<?>) input.getOrDefault("objects", List.of());
        LISTS.forEach((kind, path) -> {
            var items = new ArrayList<Object>();
            objects.stream()
                    .map(UpstreamCluster::map)
                    .filter(object -> kind.equals(object.get("kind")))
                    .forEach(object -> items.add(withNamespace(object)));
            var list = Map.of("metadata", Map.of("resourceVersion", "1"), "items", items);
            api.respond("GET " + path + "?limit=1000", 200, Serialization.asJson(list));
        });
        for (var path : List.of("/api/v1/pods", "/apis/resource.k8s.io/v1/devicetaintrules")) {
            api.respond(
                    "GET " + path + "?limit=1000",
                    200,
                    "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}");
        }
        volumes = new InformerVolumeLookup(informers);
        limits = new InformerCsiVolumeLimits(informers);
        devices = new InformerDeviceLookup(informers, () -> true);
        informers.start();
        assertThat(informers.awaitSync(Duration.ofMinutes(1))).isTrue();
    }

    private static Map<String, Object> withNamespace(Map<String, Object> object) {
        var placed = new HashMap<>(object);
        if ("PersistentVolumeClaim".equals(object.get("kind"))) {
            var metadata = new HashMap<>(UpstreamCluster.part(object, "metadata"));
            metadata.put("namespace", "default");
            placed.put("metadata", metadata);
        }
        return placed;
    }

    @Override
    public void close() {
        informers.close();
        client.close();
        api.close();
    }
}
