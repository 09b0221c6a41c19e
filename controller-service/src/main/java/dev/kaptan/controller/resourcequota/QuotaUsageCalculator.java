package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.client.cache.Informer;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Calculates a namespace's usage for a quota. */
final class QuotaUsageCalculator {

    private final QuotaJsonConverter jsonConverter;
    private final ObjectCountInformers countInformers;

    /** The informers for resources that quotas measure by more than object count, such as Pods. */
    private final Map<QuotaEvaluator, Informer<? extends HasMetadata>> measured =
            new LinkedHashMap<>();

    QuotaUsageCalculator(QuotaJsonConverter jsonConverter, ObjectCountInformers countInformers) {
        this.jsonConverter = jsonConverter;
        this.countInformers = countInformers;
    }

    void register(QuotaEvaluator evaluator, Informer<? extends HasMetadata> informer) {
        measured.put(evaluator, informer);
    }

    /**
     * Returns the usage of everything that the quota limits; null while an informer has not synced.
     * Resources that the API server does not serve are omitted.
     */
    @Nullable ResourceAmounts calculate(QuotaState quota, String namespace, Instant now)
            throws InterruptedException {
        ResourceAmounts counted = ResourceAmounts.NONE;
        for (String limited : quota.hard().names()) {
            if (measured.keySet().stream().anyMatch(each -> each.matchesResource(limited))) {
                counted = counted.plus(ResourceAmounts.each(Quantity.ZERO, limited));
                continue;
            }
            var informer = countInformers.find(limited);
            if (informer != null && !informer.synced()) {
                return null;
            }
            if (informer != null) {
                // Use 0 for a scoped quota: scopes match only Pods and PersistentVolumeClaims.
                int number =
                        quota.scopes().isEmpty()
                                ? informer.store().inNamespace(namespace).size()
                                : 0;
                counted = counted.plus(ResourceAmounts.each(Quantity.of(number), limited));
            }
        }
        for (var each : measured.entrySet()) {
            if (quota.hard().names().stream().anyMatch(each.getKey()::matchesResource)) {
                counted = counted.plus(sum(quota, each.getKey(), each.getValue(), namespace, now));
            }
        }
        return counted;
    }

    private ResourceAmounts sum(
            QuotaState quota,
            QuotaEvaluator evaluator,
            Informer<? extends HasMetadata> informer,
            String namespace,
            Instant now) {
        ResourceAmounts sum = ResourceAmounts.NONE;
        for (HasMetadata object : informer.store().inNamespace(namespace)) {
            var tree = jsonConverter.of(object);
            if (quota.matches(evaluator, tree)) {
                sum = sum.plus(evaluator.usage(tree, now).filter(quota.hard().names()::contains));
            }
        }
        return sum;
    }
}
