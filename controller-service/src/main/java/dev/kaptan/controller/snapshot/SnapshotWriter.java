package dev.kaptan.controller.snapshot;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Executes the API writes of a plan. Each change is conditional on the resourceVersion that the
 * plan saw.
 */
final class SnapshotWriter {
    private final DynamicClient client;
    private final EventRecorder events;

    SnapshotWriter(DynamicClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
    }

    void patch(SnapshotStep.Patch patch) throws InterruptedException {
        var body = new HashMap<String, Object>(patch.change());
        var metadata = new HashMap<String, Object>();
        if (body.get("metadata") instanceof Map<?, ?> changed) {
            changed.forEach((name, value) -> metadata.put(String.valueOf(name), value));
        }
        metadata.put("resourceVersion", patch.object().getMetadata().getResourceVersion());
        body.put("metadata", metadata);
        boolean found =
                client.mergePatch(
                        path(patch.object()) + (patch.status() ? "/status" : ""),
                        client.json(body));
    }

    /** Creates a cluster-scoped object, unless it already exists. */
    void create(String plural, Map<String, ?> object) throws InterruptedException {
        try {
            var created =
                    client.exchange(
                            "POST", SnapshotApiConstants.API + "/" + plural, client.json(object));
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw rejected;
            }
        }
    }

    /**
     * Deletes a VolumeSnapshotContent with a UID precondition, because its name may have been
     * reused.
     */
    void delete(SnapshotStep.Delete step) throws InterruptedException {
        var object = step.content().object();
        client.delete(
                path(object),
                client.json(
                        Map.of(
                                "kind",
                                "DeleteOptions",
                                "apiVersion",
                                "v1",
                                "preconditions",
                                Map.of("uid", object.getMetadata().getUid()))));
    }

    void recordEvent(SnapshotStep.RecordEvent step) {
        if (step.warning()) {
            events.warning(step.object(), step.reason(), step.message());
        } else {
            events.normal(step.object(), step.reason(), step.message());
        }
    }

    private static String path(HasMetadata object) {
        var meta = object.getMetadata();
        if (object instanceof PersistentVolumeClaim) {
            return "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                    .formatted(meta.getNamespace(), meta.getName());
        }
        var plural = object.getKind().toLowerCase(Locale.ROOT) + "s";
        var folder = meta.getNamespace() == null ? "" : "/namespaces/" + meta.getNamespace();
        return SnapshotApiConstants.API + folder + "/" + plural + "/" + meta.getName();
    }
}
