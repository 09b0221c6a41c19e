package dev.kaptan.controller.defaults;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;

/** Creates and repairs one default object in every namespace that is not terminating. */
public final class NamespaceDefaultsController<T extends HasMetadata> implements ControlLoop {
    private static final int WORKERS = 2;

    private final KubernetesClient client;
    private final NamespaceDefaultObject<T> defaults;
    private final Informer<Namespace> namespaces;
    private final Informer<T> objects;
    private final Controller<String> controller;

    /** Creates the controller for the ServiceAccount {@code default}. */
    public static ControlLoop ofServiceAccounts(ManagerContext context) {
        return new NamespaceDefaultsController<>(
                "serviceaccount",
                ServiceAccount.class,
                new DefaultServiceAccount(),
                context.of("service-account-controller"));
    }

    /**
     * Creates the controller for the ConfigMap {@code kube-root-ca.crt}.
     *
     * @param certificates the CA bundle as PEM
     */
    public static ControlLoop ofRootCa(String certificates, ManagerContext context) {
        return new NamespaceDefaultsController<>(
                "root_ca_cert_publisher",
                ConfigMap.class,
                new RootCaConfigMap(certificates),
                context.of("root-ca-cert-publisher"));
    }

    private NamespaceDefaultsController(
            String name,
            Class<T> type,
            NamespaceDefaultObject<T> defaults,
            ManagerContext context) {
        this.client = context.client();
        this.defaults = defaults;
        controller =
                context.clusterScopedController(name, WORKERS, Namespace.class, this::reconcile);
        namespaces = context.informers().of(Namespace.class);
        // Watch by name, so that the informer caches only one object per namespace.
        objects =
                context.informers()
                        .of(WatchedResource.of(type, "metadata.name=" + defaults.name()));
        namespaces.handle(
                InformerEventHandler.onAny(
                        each -> controller.queue().add(each.getMetadata().getName())));
        objects.handle(
                InformerEventHandler.onAny(
                        each -> controller.queue().add(each.getMetadata().getNamespace())));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(String namespace) {
        var home = namespaces.store().get(new ObjectKey(null, namespace));
        if (home == null || OwnerReferences.isTerminating(home)) {
            return ReconcileResult.done();
        }
        var present = objects.store().get(namespace, defaults.name());
        var desired = defaults.desired(namespace, present);
        if (present == null) {
            create(desired);
        } else if (!desired.equals(present)) {
            client.resource(desired).update();
        }
        return ReconcileResult.done();
    }

    private void create(T object) {
        try {
            client.resource(object).create();
        } catch (KubernetesClientException rejected) {
            // Ignore a conflict: the object exists, and the informer cache is behind.
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw rejected;
            }
        }
    }
}
