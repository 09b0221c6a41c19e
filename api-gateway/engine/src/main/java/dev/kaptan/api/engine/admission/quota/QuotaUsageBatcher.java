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

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The usage of one quota. Entries that come while others are written are written together, so that
 * a namespace takes as many objects at once as one without a quota.
 */
final class QuotaUsageBatcher {

    /** Only other gateways compete, each with one write at a time. */
    private static final int ATTEMPTS = 50;

    private record PendingCharge(QuotaUsageChange entry, CompletableFuture<ResourceAmounts> answer) {}

    private final ServedResource quotas;
    private final String key;
    private final Queue<PendingCharge> queue = new ConcurrentLinkedQueue<>();
    private final CoalescedCall<Boolean> settlement = CoalescedCall.ofBlocking(this::settle);

    /** Guarded by the ledger's map. */
    private int users;

    QuotaUsageBatcher(ServedResource quotas, String key) {
        this.quotas = quotas;
        this.key = key;
    }

    QuotaUsageBatcher entered() {
        users++;
        return this;
    }

    /** Whether nobody is left. */
    boolean left() {
        return --users == 0;
    }

    /**
     * Makes an entry and waits until it is in the store.
     *
     * @return what it added
     * @throws ApiException as the entry says of the newest state
     */
    ResourceAmounts make(QuotaUsageChange entry) {
        var waiting = new PendingCharge(entry, new CompletableFuture<>());
        queue.add(waiting);
        settlement.get();
        return Futures.join(waiting.answer());
    }

    private boolean settle() {
        var batch = new ArrayList<PendingCharge>();
        for (PendingCharge next = queue.poll(); next != null; next = queue.poll()) {
            batch.add(next);
        }
        if (!batch.isEmpty()) {
            try {
                write(batch);
            } catch (RuntimeException e) {
                batch.forEach(each -> each.answer().completeExceptionally(e));
            }
        }
        return true;
    }

    private void write(List<PendingCharge> batch) {
        StoredObject base = quotas.base(key);
        boolean newest = false;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (base == null) {
                batch.forEach(each -> each.answer().complete(ResourceAmounts.NONE));
                return;
            }
            BatchResult round = BatchResult.of(QuotaState.enforced(base.object()), batch);
            if (round.changesNothing() && (newest || !round.refuses())) {
                round.answer();
                return;
            }
            if (round.changesNothing()) {
                base = quotas.read(key);
            } else if (quotas.write(key, with(base, round.quota().used()), base.revision())
                    instanceof ConditionalWriteResult.Conflict(@Nullable StoredObject current)) {
                base = current;
            } else {
                round.answer();
                return;
            }
            newest = true;
        }
        throw ApiException.modified("", "resourcequotas", key.substring(key.lastIndexOf('/') + 1));
    }

    private static ObjectNode with(StoredObject base, ResourceAmounts used) {
        ObjectNode changed = base.object().deepCopy();
        Json.ensureObject(changed, "status").set("used", used.toJson());
        return changed;
    }

    /**
     * All entries of a batch on one state of the quota.
     *
     * @param quota as it is afterwards
     * @param answers tell each caller what its entry added, or why it was refused
     */
    private record BatchResult(QuotaState before, QuotaState quota, List<Runnable> answers, boolean refuses) {

        static BatchResult of(QuotaState before, List<PendingCharge> batch) {
            QuotaState quota = before;
            boolean refuses = false;
            var answers = new ArrayList<Runnable>();
            for (PendingCharge each : batch) {
                try {
                    QuotaState next = each.entry().applyTo(quota);
                    ResourceAmounts added = next.used().minus(quota.used()).withoutZeros();
                    answers.add(() -> each.answer().complete(added));
                    quota = next;
                } catch (ApiException refusal) {
                    refuses = true;
                    answers.add(() -> each.answer().completeExceptionally(refusal));
                }
            }
            return new BatchResult(before, quota, answers, refuses);
        }

        boolean changesNothing() {
            return quota.used().equals(before.used());
        }

        void answer() {
            answers.forEach(Runnable::run);
        }
    }
}
