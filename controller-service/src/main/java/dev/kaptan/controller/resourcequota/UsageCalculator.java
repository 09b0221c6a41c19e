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

/** Counts the objects of a namespace for a quota. */
final class UsageCalculator {

    private final QuotaJsonConverter trees;
    private final ObjectCountInformers others;

    /** The resources that are measured by more than their number. */
    private final Map<QuotaEvaluator, Informer<? extends HasMetadata>> measured = new LinkedHashMap<>();

    UsageCalculator(QuotaJsonConverter trees, ObjectCountInformers others) {
        this.trees = trees;
        this.others = others;
    }

    void measure(QuotaEvaluator evaluator, Informer<? extends HasMetadata> informer) {
        measured.put(evaluator, informer);
    }

    /**
     * What there is of everything that the quota limits; null while a list is still on its way.
     * What the server does not serve is left out.
     */
    @Nullable ResourceAmounts count(QuotaState quota, String namespace, Instant now)
            throws InterruptedException {
        ResourceAmounts counted = ResourceAmounts.NONE;
        for (String limited : quota.hard().names()) {
            if (measured.keySet().stream().anyMatch(each -> each.measures(limited))) {
                counted = counted.plus(ResourceAmounts.each(Quantity.ZERO, limited));
                continue;
            }
            var informer = others.find(limited);
            if (informer != null && !informer.synced()) {
                return null;
            }
            if (informer != null) {
                // Scopes ask for traits that only Pods and claims have.
                int number =
                        quota.scopes().isEmpty()
                                ? informer.store().inNamespace(namespace).size()
                                : 0;
                counted = counted.plus(ResourceAmounts.each(Quantity.of(number), limited));
            }
        }
        for (var each : measured.entrySet()) {
            if (quota.hard().names().stream().anyMatch(each.getKey()::measures)) {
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
            var tree = trees.of(object);
            if (quota.counts(evaluator, tree)) {
                sum = sum.plus(evaluator.usage(tree, now).only(quota.hard().names()::contains));
            }
        }
        return sum;
    }
}
