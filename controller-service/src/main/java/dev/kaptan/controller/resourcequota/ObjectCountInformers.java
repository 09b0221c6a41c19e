package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;

import io.fabric8.kubernetes.api.model.PartialObjectMetadata;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Metadata-only informers for resources that quotas limit only by object count. Each informer
 * starts when a quota first names its resource.
 */
final class ObjectCountInformers {

    /** How often discovery is repeated for a resource that the API server did not serve. */
    static final Duration DISCOVERY_PERIOD = Duration.ofSeconds(30);

    private final DiscoveryClient discovery;
    private final SharedInformers informers;
    private final InstantSource clock;
    private final QuotaUsageEventHandler.UsageListener listener;
    private final Map<WatchedResource<?>, Informer<PartialObjectMetadata>> watched =
            new HashMap<>();
    private List<ApiResource> served = List.of();
    private Instant discovered = Instant.MIN;

    /** Creates an instance that sends the events of all watched resources to the listener. */
    ObjectCountInformers(
            DiscoveryClient discovery,
            SharedInformers informers,
            InstantSource clock,
            QuotaUsageEventHandler.UsageListener listener) {
        this.discovery = discovery;
        this.informers = informers;
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * Returns the informer for a quota resource name such as {@code count/deployments.apps}; null
     * if the API server does not serve it.
     */
    synchronized @Nullable Informer<PartialObjectMetadata> find(String amount)
            throws InterruptedException {
        ApiResource found = served(amount);
        Instant now = clock.instant();
        if (found == null && !now.isBefore(discovered.plus(DISCOVERY_PERIOD))) {
            served = discovery.resources().resources();
            discovered = now;
            found = served(amount);
        }
        return found == null ? null : watch(found);
    }

    private @Nullable ApiResource served(String amount) {
        return served.stream()
                .filter(each -> each.namespaced() && each.verbs().contains("watch"))
                .filter(each -> !each.plural().equals("events"))
                .filter(each ->
                        QuotaEvaluator.counting(each.group(), each.plural())
                                .matchesResource(amount))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the resource's shared informer, adding a quota usage handler on first use. The
     * garbage collector stops the informer if the resource is no longer served.
     */
    private Informer<PartialObjectMetadata> watch(ApiResource resource) {
        var metadata = WatchedResource.metadata(resource.apiVersion(), resource.plural());
        var informer = informers.of(metadata);
        if (watched.put(metadata, informer) != informer) {
            var evaluator = QuotaEvaluator.counting(resource.group(), resource.plural());
            informer.handle(
                    new QuotaUsageEventHandler<>(evaluator, (before, after) -> false, listener));
        }
        return informer;
    }
}
