package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.service.concurrent.Futures;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Updates the usage of one ResourceQuota. Changes that arrive during a write are batched into the
 * next, so a quota does not reduce a namespace's write throughput.
 */
final class QuotaUsageBatcher {

    /**
     * The maximum number of write attempts. Conflicts come only from other gateways, which each
     * write one batch at a time.
     */
    private static final int ATTEMPTS = 50;

    private record PendingCharge(
            QuotaUsageChange usageChange, CompletableFuture<ResourceAmounts> response) {}

    private final ServedResource quotas;
    private final String key;
    private final Clock clock;
    private final Queue<PendingCharge> queue = new ConcurrentLinkedQueue<>();
    private final CoalescedCall<Boolean> flush = CoalescedCall.ofBlocking(this::flushBatch);

    /** The reference count, guarded by the map in {@link QuotaLedger}. */
    private int users;

    QuotaUsageBatcher(ServedResource quotas, String key, Clock clock) {
        this.clock = clock;
        this.quotas = quotas;
        this.key = key;
    }

    QuotaUsageBatcher retain() {
        users++;
        return this;
    }

    /** Decrements the reference count and returns whether it reached zero. */
    boolean releaseAndCheckUnused() {
        return --users == 0;
    }

    /**
     * Submits a usage change and waits until it is stored.
     *
     * @return the amounts that the change added
     * @throws ApiException if the quota does not allow the change
     */
    ResourceAmounts submit(QuotaUsageChange usageChange) {
        var pendingCharge = new PendingCharge(usageChange, new CompletableFuture<>());
        queue.add(pendingCharge);
        flush.get();
        return Futures.join(pendingCharge.response());
    }

    private boolean flushBatch() {
        var batch = new ArrayList<PendingCharge>();
        for (PendingCharge next = queue.poll(); next != null; next = queue.poll()) {
            batch.add(next);
        }
        if (!batch.isEmpty()) {
            try {
                write(batch);
            } catch (RuntimeException e) {
                batch.forEach(each -> each.response().completeExceptionally(e));
            }
        }
        return true;
    }

    private void write(List<PendingCharge> batch) {
        StoredObject base = quotas.readCached(key);
        boolean newest = false;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (base == null) {
                batch.forEach(each -> each.response().complete(ResourceAmounts.NONE));
                return;
            }
            BatchResult batchResult = BatchResult.of(QuotaState.fromStatus(base.object()), batch);
            if (batchResult.changesNothing() && (newest || !batchResult.hasRejections())) {
                batchResult.completeAll();
                return;
            }
            if (batchResult.changesNothing()) {
                base = quotas.read(key);
            } else if (quotas.writeStatus(
                            key, with(base, batchResult.quota().used()), base, clock.instant())
                    instanceof ConditionalWriteResult.Conflict(@Nullable StoredObject current)) {
                base = current;
            } else {
                batchResult.completeAll();
                return;
            }
            newest = true;
        }
        throw ApiException.staleResourceVersion(
                "", "resourcequotas", key.substring(key.lastIndexOf('/') + 1));
    }

    private static ObjectNode with(StoredObject base, ResourceAmounts used) {
        ObjectNode changed = base.object().deepCopy();
        Json.ensureObject(changed, "status").set("used", used.toJson());
        return changed;
    }

    /**
     * The result of applying a batch to one state of the quota.
     *
     * @param quota the resulting state
     * @param completions one task per change, which reports the added amounts or the rejection to
     *     its caller
     */
    private record BatchResult(
            QuotaState before,
            QuotaState quota,
            List<Runnable> completions,
            boolean hasRejections) {

        static BatchResult of(QuotaState before, List<PendingCharge> batch) {
            QuotaState quota = before;
            boolean hasRejections = false;
            var completions = new ArrayList<Runnable>();
            for (PendingCharge each : batch) {
                try {
                    QuotaState next = each.usageChange().applyTo(quota);
                    ResourceAmounts added = next.used().minus(quota.used()).withoutZeros();
                    completions.add(() -> each.response().complete(added));
                    quota = next;
                } catch (ApiException rejection) {
                    hasRejections = true;
                    completions.add(() -> each.response().completeExceptionally(rejection));
                }
            }
            return new BatchResult(before, quota, completions, hasRejections);
        }

        boolean changesNothing() {
            return quota.used().equals(before.used());
        }

        void completeAll() {
            completions.forEach(Runnable::run);
        }
    }
}
