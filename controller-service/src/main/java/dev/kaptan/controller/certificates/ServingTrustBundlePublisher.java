package dev.kaptan.controller.certificates;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.ObjectIsolation;
import dev.kaptan.service.Sha256;

import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.Duration;

/**
 * Publishes the CA of the API server's serving certificate as the only ClusterTrustBundle of its
 * signer.
 */
public final class ServingTrustBundlePublisher implements ControlLoop {

    private static final String SIGNER = "kubernetes.io/kube-apiserver-serving";
    private static final int HASH_DIGITS = 24;
    private static final Duration UNSERVED_RETRY = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final ObjectIsolation<String> isolation = ObjectIsolation.logging("ClusterTrustBundle");
    private final String rootCa;
    private final Informer<ClusterTrustBundle> bundles;
    private final Controller<String> controller;

    /**
     * @param rootCa the CA certificates in PEM format
     */
    public ServingTrustBundlePublisher(String rootCa, ManagerContext shared) {
        var context = shared.of("kube-apiserver-serving-clustertrustbundle-publisher");
        this.client = context.client();
        this.rootCa = rootCa;
        controller =
                context.controllers()
                        .controller("serving_trust_bundle_publisher", 1, signer -> reconcile());
        bundles =
                context.informers()
                        .ofOptional(ClusterTrustBundle.class)
                        .handle(
                                InformerEventHandler.onAny(
                                        changed -> controller.queue().add(SIGNER)));
    }

    @Override
    public void start() {
        controller.queue().add(SIGNER);
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile() {
        if (!bundles.isServed()) {
            return ReconcileResult.requeueAfter(UNSERVED_RETRY);
        }
        String name = SIGNER.replace('/', ':') + ":" + Sha256.hex(rootCa).substring(0, HASH_DIGITS);
        var current = bundles.store().get(null, name);
        if (current == null) {
            client.resource(
                            new ClusterTrustBundleBuilder()
                                    .withNewMetadata()
                                    .withName(name)
                                    .endMetadata()
                                    .withNewSpec()
                                    .withSignerName(SIGNER)
                                    .withTrustBundle(rootCa)
                                    .endSpec()
                                    .build())
                    .create();
        } else if (!rootCa.equals(current.getSpec().getTrustBundle())) {
            client.resource(current.edit().editSpec().withTrustBundle(rootCa).endSpec().build())
                    .update();
        }
        for (var bundle : bundles.store().list()) {
            if (SIGNER.equals(bundle.getSpec().getSignerName())
                    && !name.equals(bundle.getMetadata().getName())) {
                isolation.run(
                        bundle.getMetadata().getName(), () -> client.resource(bundle).delete());
            }
        }
        return isolation.endSync() ? ReconcileResult.done() : ReconcileResult.retry();
    }
}
