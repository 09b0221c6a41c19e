package dev.kaptan.junit.exploration;

import dev.kaptan.junit.example.Greeting;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A minimal operator framework: informers, one worker, and retries after errors. */
final class SmallOperator implements AutoCloseable {

    static final String FINALIZER = "example.com/cleanup";

    /** The logic of an operator. */
    interface Reconciler {

        /** Receives the cached Greeting after each change to it, and again if it throws. */
        void reconcile(SmallOperator operator, Greeting greeting) throws InterruptedException;

        default void deleted(SmallOperator operator, Greeting greeting) {}
    }

    final KubernetesClient client;
    private final Reconciler reconciler;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
    private final SharedIndexInformer<ConfigMap> maps;
    private final SharedIndexInformer<Greeting> greetings;

    SmallOperator(KubernetesClient client, Reconciler reconciler) {
        this.client = client;
        this.reconciler = reconciler;
        maps = client.configMaps().inform();
        greetings = client.resources(Greeting.class).runnableInformer(0);
        greetings
                .addEventHandler(
                        new ResourceEventHandler<>() {
                            @Override
                            public void onAdd(Greeting greeting) {
                                enqueue(greeting.getMetadata().getName(), 0);
                            }

                            @Override
                            public void onUpdate(Greeting before, Greeting after) {
                                onAdd(after);
                            }

                            @Override
                            public void onDelete(Greeting greeting, boolean finalStateUnknown) {
                                worker.execute(
                                        () -> reconciler.deleted(SmallOperator.this, greeting));
                            }
                        })
                .run();
    }

    private void enqueue(String name, long delayMillis) {
        if (!worker.isShutdown()) {
            worker.schedule(() -> reconcile(name), delayMillis, TimeUnit.MILLISECONDS);
        }
    }

    private Void reconcile(String name) throws InterruptedException {
        var greeting = greetings.getStore().getByKey("default/" + name);
        try {
            if (greeting != null) {
                reconciler.reconcile(this, client.getKubernetesSerialization().clone(greeting));
            }
        } catch (KubernetesClientException e) {
            enqueue(name, 10);
        }
        return null;
    }

    /** Reads the status from the API server, so that it is never stale. */
    boolean hasStatus(Greeting greeting) {
        return client.resource(greeting).require().getStatus() != null;
    }

    void setStatus(Greeting greeting, String text) {
        client.resources(Greeting.class)
                .withName(greeting.getMetadata().getName())
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\":{\"text\":\"%s\"}}".formatted(text));
    }

    boolean isCached(String map) {
        return maps.getStore().getByKey("default/" + map) != null;
    }

    boolean exists(String map) {
        return client.configMaps().withName(map).get() != null;
    }

    void create(String map) {
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName(map)
                                .endMetadata()
                                .build())
                .create();
    }

    void ensure(String map) {
        if (!exists(map)) {
            create(map);
        }
    }

    void delete(String map) {
        client.configMaps().withName(map).delete();
    }

    @Override
    public void close() {
        greetings.close();
        maps.close();
        worker.shutdownNow();
        client.close();
    }
}
