package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;

/** Reads and writes the {@code /scale} subresource of any workload. */
final class ScaleClient {
    private final DynamicClient client;
    private final RestMapper kinds;

    ScaleClient(DynamicClient client, RestMapper kinds) {
        this.client = client;
        this.kinds = kinds;
    }

    /**
     * Reads a workload's scale.
     *
     * @throws RuntimeException with the reason, if the scale cannot be read
     */
    Scale get(String namespace, CrossVersionObjectReference target) throws InterruptedException {
        return client.read(path(namespace, target), "application/json", Scale.class);
    }

    /** Updates the scale; fails if the workload has changed since the scale was read. */
    void put(String namespace, CrossVersionObjectReference target, Scale scale)
            throws InterruptedException {
        client.exchange("PUT", path(namespace, target), client.json(scale));
    }

    private String path(String namespace, CrossVersionObjectReference target)
            throws InterruptedException {
        var resource = kinds.find(target.getApiVersion(), target.getKind());
        if (resource == null) {
            throw new IllegalArgumentException(
                    "no matches for kind \"%s\" in group \"%s\""
                            .formatted(target.getKind(), RestMapper.group(target.getApiVersion())));
        }
        return resource.path(namespace, target.getName()) + "/scale";
    }
}
