package dev.kaptan.controller.bootstrap;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.ObjectIsolation;
import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;

/**
 * Signs {@code cluster-info} and deletes expired tokens, like upstream's {@code bootstrapsigner}
 * and {@code tokencleaner}.
 */
public final class BootstrapTokenController implements ControlLoop {

    private static final String INFO = "cluster-info";

    /** Selects only bootstrap token Secrets, so that the informer does not cache all Secrets. */
    private static final WatchedResource<Secret> TOKENS =
            new WatchedResource<>(
                    Secret.class,
                    "/api/v1/namespaces/kube-system/secrets",
                    "type=" + BootstrapToken.SECRET_TYPE,
                    false);

    private static final WatchedResource<ConfigMap> INFOS =
            WatchedResource.named("kube-public", ConfigMap.class, INFO);

    private final ObjectIsolation<ObjectKey> isolation = ObjectIsolation.logging("Bootstrap token");
    private final InstantSource clock;
    private final KubernetesClient signing;
    private final KubernetesClient cleaning;
    private final Informer<Secret> tokens;
    private final Informer<ConfigMap> infos;
    private final Controller<String> signer;
    private final Controller<ObjectKey> cleaner;

    public BootstrapTokenController(ManagerContext context) {
        clock = context.clock();
        signing = context.of("bootstrap-signer").client();
        cleaning = context.of("token-cleaner").client();
        signer = context.controllers().controller("bootstrap_signer", 1, this::sign);
        cleaner = context.controllers().controller("token_cleaner", 1, this::clean);
        tokens = context.informers().of(TOKENS);
        infos = context.informers().of(INFOS);
        infos.handle(InformerEventHandler.onAny(changed -> signer.queue().add(INFO)));
        tokens.handle(
                InformerEventHandler.onAny(secret -> {
                    signer.queue().add(INFO);
                    cleaner.queue().add(ObjectKey.of(secret));
                }));
    }

    @Override
    public void start() {
        signer.start();
        cleaner.start();
    }

    @Override
    public void close() {
        signer.close();
        cleaner.close();
    }

    private ReconcileResult sign(String name) {
        if (!tokens.synced()) {
            return ReconcileResult.requeueAfter(Duration.ofSeconds(5)); // keep the signatures
        }
        var info = infos.store().get("kube-public", name);
        if (info == null) {
            return ReconcileResult.done();
        }
        var now = clock.instant();
        var usable =
                tokens.store().list().stream()
                        .map(secret ->
                                isolation.call(
                                        ObjectKey.of(secret),
                                        () -> new BootstrapTokenSecret(secret).signingToken(now)))
                        .filter(Objects::nonNull)
                        .toList();
        isolation.endSync();
        Map<String, String> data = Objects.requireNonNullElse(info.getData(), Map.of());
        var signed = ClusterInfoSigner.signed(data, usable);
        if (!signed.equals(data)) {
            signing.resource(new ConfigMapBuilder(info).withData(signed).build()).update();
        }
        return ReconcileResult.done();
    }

    private ReconcileResult clean(ObjectKey key) {
        var secret = tokens.store().get(key);
        var end = secret == null ? null : new BootstrapTokenSecret(secret).expiry();
        if (secret == null || end == null) {
            return ReconcileResult.done();
        }
        var now = clock.instant();
        if (end.isAfter(now)) {
            return ReconcileResult.requeueAfter(Duration.between(now, end));
        }
        cleaning.resource(secret).delete();
        return ReconcileResult.done();
    }
}
