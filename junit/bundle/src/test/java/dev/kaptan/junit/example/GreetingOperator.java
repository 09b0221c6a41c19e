package dev.kaptan.junit.example;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;

/** Writes a ConfigMap for every Greeting in a namespace and records its text in the status. */
final class GreetingOperator implements AutoCloseable {
    private final KubernetesClient client;
    private final SharedIndexInformer<Greeting> informer;

    GreetingOperator(KubernetesClient client) {
        this.client = client;
        this.informer = client.resources(Greeting.class).inform(new Handler());
    }

    private final class Handler implements ResourceEventHandler<Greeting> {
        @Override
        public void onAdd(Greeting greeting) {
            reconcile(greeting);
        }

        @Override
        public void onUpdate(Greeting before, Greeting after) {
            if (!before.getSpec().equals(after.getSpec())) {
                reconcile(after);
            }
        }

        @Override
        public void onDelete(Greeting greeting, boolean finalStateUnknown) {
            // The ConfigMap has an owner reference, so the garbage collector deletes it.
        }
    }

    private void reconcile(Greeting greeting) {
        var text = "Hello, " + greeting.getSpec().name() + "!";
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName(greeting.getMetadata().getName())
                                .withNamespace(greeting.getMetadata().getNamespace())
                                .addNewOwnerReference()
                                .withApiVersion(greeting.getApiVersion())
                                .withKind(greeting.getKind())
                                .withName(greeting.getMetadata().getName())
                                .withUid(greeting.getMetadata().getUid())
                                .endOwnerReference()
                                .endMetadata()
                                .addToData("text", text)
                                .build())
                .forceConflicts()
                .serverSideApply();
        client.resource(greeting)
                .editStatus(latest -> {
                    latest.setStatus(new Greeting.Status(text));
                    return latest;
                });
    }

    @Override
    public void close() {
        informer.close();
    }
}
