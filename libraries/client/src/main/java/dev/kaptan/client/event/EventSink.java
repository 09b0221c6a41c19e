package dev.kaptan.client.event;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.util.LinkedHashMap;

/** The port to where events are kept. Both methods throw when it did not work. */
public interface EventSink {
    /** Keeps a new event. */
    void create(Event event);

    /** Gives a kept event, which has the same name, this one's count, message and last time. */
    void repeat(Event event);

    /** The API server. */
    static EventSink over(KubernetesClient client) {
        var merge = PatchContext.of(PatchType.JSON_MERGE);
        return new EventSink() {
            @Override
            public void create(Event event) {
                client.v1().events().resource(event).create();
            }

            @Override
            public void repeat(Event event) {
                var told = new LinkedHashMap<String, Object>();
                told.put("count", event.getCount());
                told.put("lastTimestamp", event.getLastTimestamp());
                told.put("message", event.getMessage());
                var patch = client.getKubernetesSerialization().asJson(told);
                client.v1().events().resource(event).patch(merge, patch);
            }
        };
    }
}
