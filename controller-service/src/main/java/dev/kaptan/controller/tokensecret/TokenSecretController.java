package dev.kaptan.controller.tokensecret;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.connect.InvalidNameException;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Fills in Secrets of type {@code kubernetes.io/service-account-token}, and deletes those whose
 * ServiceAccount is gone, like upstream's {@code TokensController}.
 *
 * <p>The token comes from a TokenRequest that is bound to the Secret (ADR 66).
 */
public final class TokenSecretController implements ControlLoop {
    private static final int WORKERS = 2;
    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";

    /** The longest lifetime that a TokenRequest may have, 136 years. */
    private static final long LIFETIME_SECONDS = 1L << 32;

    private final KubernetesClient client;
    private final @Nullable String rootCa;
    private final Informer<Secret> secrets;
    private final Controller<ObjectKey> controller;
    private final Controller<DeletedSecret> unlinker;

    private record DeletedSecret(
            String namespace, String name, String account, String accountUid) {}

    /**
     * Creates the controller. As upstream's, it acts as the controller manager itself.
     *
     * @param rootCa the PEM text for {@code ca.crt}; null leaves that key out
     */
    public TokenSecretController(@Nullable String rootCa, ManagerContext context) {
        this.client = context.client();
        this.rootCa = rootCa;
        unlinker =
                context.controllers().controller("serviceaccount_tokens_service", 1, this::unlink);
        secrets =
                context.informers()
                        .of(
                                WatchedResource.of(
                                        Secret.class, "type=kubernetes.io/service-account-token"));
        controller =
                context.controller(
                        "serviceaccount_tokens_secret",
                        WORKERS,
                        secrets.store()::get,
                        this::reconcile);
        secrets.handle(InformerEventHandler.onAny(this::enqueue));
        secrets.handle(InformerEventHandler.onDeleted(this::onSecretDeleted));
        context.informers()
                .of(WatchedResource.metadata("v1", "serviceaccounts"))
                .handle(InformerEventHandler.onAny(this::onAccountChanged));
    }

    @Override
    public void start() {
        controller.start();
        unlinker.start();
    }

    @Override
    public void close() {
        controller.close();
        unlinker.close();
    }

    private void enqueue(Secret secret) {
        controller.queue().add(ObjectKey.of(secret));
    }

    private void onSecretDeleted(Secret last) {
        var metadata = last.getMetadata();
        unlinker.queue()
                .add(
                        new DeletedSecret(
                                metadata.getNamespace(),
                                metadata.getName(),
                                annotation(last, ACCOUNT_NAME),
                                annotation(last, ACCOUNT_UID)));
    }

    private void onAccountChanged(HasMetadata account) {
        secrets.store().inNamespace(account.getMetadata().getNamespace()).stream()
                .filter(secret ->
                        annotation(secret, ACCOUNT_NAME).equals(account.getMetadata().getName()))
                .forEach(this::enqueue);
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var secret = secrets.store().get(key);
        if (secret == null || OwnerReferences.isTerminating(secret)) {
            return ReconcileResult.done();
        }
        var account =
                account(
                        key.requiredNamespace(),
                        annotation(secret, ACCOUNT_NAME),
                        annotation(secret, ACCOUNT_UID));
        if (account == null) {
            client.resource(secret)
                    .lockResourceVersion(secret.getMetadata().getResourceVersion())
                    .delete();
        } else {
            fill(secret, account);
        }
        return ReconcileResult.done();
    }

    /** Reads from the API server, because a stale cache would cost a new Secret its life. */
    private @Nullable ServiceAccount account(String namespace, String name, String uid) {
        try {
            var account = client.serviceAccounts().inNamespace(namespace).withName(name).get();
            return account != null && (uid.isEmpty() || uid.equals(account.getMetadata().getUid()))
                    ? account
                    : null;
        } catch (InvalidNameException impossibleName) {
            return null;
        }
    }

    private void fill(Secret secret, ServiceAccount account) {
        Map<String, String> before = Objects.requireNonNullElse(secret.getData(), Map.of());
        var data = new HashMap<>(before);
        if (rootCa != null) {
            data.put("ca.crt", encode(rootCa));
        }
        if (data.getOrDefault("namespace", "").isEmpty()) {
            data.put("namespace", encode(secret.getMetadata().getNamespace()));
        }
        if (data.getOrDefault("token", "").isEmpty()) {
            data.put("token", encode(requestToken(secret, account)));
        }
        if (!data.equals(before)) {
            client.resource(
                            secret.edit()
                                    .withData(data)
                                    .editMetadata()
                                    .addToAnnotations(ACCOUNT_UID, account.getMetadata().getUid())
                                    .endMetadata()
                                    .build())
                    .update();
        }
    }

    private String requestToken(Secret secret, ServiceAccount account) {
        var request =
                new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(LIFETIME_SECONDS)
                        .withNewBoundObjectRef(
                                "v1",
                                "Secret",
                                secret.getMetadata().getName(),
                                secret.getMetadata().getUid())
                        .endSpec()
                        .build();
        return client.serviceAccounts()
                .resource(account)
                .tokenRequest(request)
                .getStatus()
                .getToken();
    }

    /** Removes a deleted Secret from the {@code secrets} of its ServiceAccount. */
    private ReconcileResult unlink(DeletedSecret deleted) {
        var account = account(deleted.namespace(), deleted.account(), deleted.accountUid());
        if (account != null
                && account.getSecrets().removeIf(each -> deleted.name().equals(each.getName()))) {
            client.resource(account).update();
        }
        return ReconcileResult.done();
    }

    private static String annotation(Secret secret, String key) {
        var annotations = secret.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(key, "");
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
