package dev.kaptan.client.event;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.util.LinkedHashMap;

/** The destination that stores Events. Both methods throw on failure. */
public interface EventSink {
    /** Stores a new Event. */
    void create(Event event);

    /** Updates the count, message and last timestamp of the stored Event with the same name. */
    void repeat(Event event);

    /** Returns a sink that writes to the API server. */
    static EventSink over(KubernetesClient client) {
        var merge = PatchContext.of(PatchType.JSON_MERGE);
        return new EventSink() {
            @Override
            public void create(Event event) {
                client.v1().events().resource(event).create();
            }

            @Override
            public void repeat(Event event) {
                var patchFields = new LinkedHashMap<String, Object>();
                patchFields.put("count", event.getCount());
                patchFields.put("lastTimestamp", event.getLastTimestamp());
                patchFields.put("message", event.getMessage());
                var patch = client.getKubernetesSerialization().asJson(patchFields);
                client.v1().events().resource(event).patch(merge, patch);
            }
        };
    }
}
