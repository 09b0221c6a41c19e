package dev.kaptan.client.serviceaccount;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The current tokens of a namespace's accounts. */
final class ServiceAccountTokenCache {
    private final KubernetesClient component;
    private final String namespace;
    private final InstantSource clock;
    private final Map<String, ServiceAccountToken> tokens = new ConcurrentHashMap<>();

    ServiceAccountTokenCache(KubernetesClient component, String namespace, InstantSource clock) {
        this.component = component;
        this.namespace = namespace;
        this.clock = clock;
    }

    /** A token of an account that is good for some time. */
    String of(String account) {
        return token(account).current();
    }

    /** Another token than one that the server refused. */
    String after(String refused, String account) {
        return token(account).after(refused);
    }

    private ServiceAccountToken token(String account) {
        return tokens.computeIfAbsent(
                account, name -> new ServiceAccountToken(component, namespace, name, clock));
    }
}
