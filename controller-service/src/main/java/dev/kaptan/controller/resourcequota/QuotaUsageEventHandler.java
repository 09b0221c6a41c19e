package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Translates the informer events of one resource into quota usage events. */
final class QuotaUsageEventHandler<T extends HasMetadata> implements InformerEventHandler<T> {

    /** Receives usage events for objects in any namespace. */
    interface UsageListener {
        /** Called for a new object, whose usage admission has already added to its quotas. */
        void onAdded(QuotaEvaluator evaluator, HasMetadata object);

        /** Called when an object is deleted or its usage changes. */
        void onUsageChanged(HasMetadata object);
    }

    /** Decides whether an update can affect a quota. */
    @FunctionalInterface
    interface UpdateFilter<T> {
        boolean affectsQuota(T before, T after);
    }

    private final QuotaEvaluator evaluator;
    private final UpdateFilter<? super T> updateFilter;
    private final UsageListener listener;

    QuotaUsageEventHandler(
            QuotaEvaluator evaluator,
            UpdateFilter<? super T> updateFilter,
            UsageListener listener) {
        this.evaluator = evaluator;
        this.updateFilter = updateFilter;
        this.listener = listener;
    }

    @Override
    public void added(T object) {
        listener.onAdded(evaluator, object);
    }

    @Override
    public void updated(T before, T after) {
        if (updateFilter.affectsQuota(before, after)) {
            listener.onUsageChanged(after);
        }
    }

    @Override
    public void deleted(T last) {
        listener.onUsageChanged(last);
    }
}
