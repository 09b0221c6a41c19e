package dev.kaptan.client.serviceaccount;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the current token of each ServiceAccount in a namespace. */
final class ServiceAccountTokenCache {
    private final KubernetesClient component;
    private final String namespace;
    private final InstantSource clock;
    private final Map<String, RenewingServiceAccountToken> tokens = new ConcurrentHashMap<>();

    ServiceAccountTokenCache(KubernetesClient component, String namespace, InstantSource clock) {
        this.component = component;
        this.namespace = namespace;
        this.clock = clock;
    }

    /** Returns a token for the account that is not about to expire. */
    String of(String account) {
        return token(account).current();
    }

    /** Returns a replacement for a token that the server rejected. */
    String replaceRejected(String rejected, String account) {
        return token(account).replaceRejected(rejected);
    }

    private RenewingServiceAccountToken token(String account) {
        return tokens.computeIfAbsent(
                account,
                name -> new RenewingServiceAccountToken(component, namespace, name, clock));
    }
}
