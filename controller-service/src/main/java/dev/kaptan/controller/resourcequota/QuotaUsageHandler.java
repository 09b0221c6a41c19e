package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.client.cache.InformerEventHandler;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Tells what the objects of one resource mean to quotas. */
final class QuotaUsageHandler<T extends HasMetadata> implements InformerEventHandler<T> {

    /** Hears of objects in any namespace. */
    interface UsageListener {
        /** An object is there, which the API server has charged. */
        void arrived(QuotaEvaluator evaluator, HasMetadata object);

        /** An object uses less than before, or something else. */
        void changed(HasMetadata object);
    }

    /** Whether an update can matter to a quota. */
    @FunctionalInterface
    interface UpdateFilter<T> {
        boolean matters(T before, T after);
    }

    private final QuotaEvaluator evaluator;
    private final UpdateFilter<? super T> change;
    private final UsageListener listener;

    QuotaUsageHandler(QuotaEvaluator evaluator, UpdateFilter<? super T> change, UsageListener listener) {
        this.evaluator = evaluator;
        this.change = change;
        this.listener = listener;
    }

    @Override
    public void added(T object) {
        listener.arrived(evaluator, object);
    }

    @Override
    public void updated(T before, T after) {
        if (change.matters(before, after)) {
            listener.changed(after);
        }
    }

    @Override
    public void deleted(T last) {
        listener.changed(last);
    }
}
