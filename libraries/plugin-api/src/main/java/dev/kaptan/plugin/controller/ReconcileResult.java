package dev.kaptan.plugin.controller;

import java.time.Duration;

/** The result of a reconciliation that did not throw. */
public sealed interface ReconcileResult {
    /** The key is reconciled and is not requeued. */
    record Done() implements ReconcileResult {}

    /** Requeue the key after a delay, even if nothing changes. */
    record RequeueAfter(Duration after) implements ReconcileResult {}

    /** Retry after the key's backoff, without logging. */
    record Retry() implements ReconcileResult {}

    /** Returns the result for a key that is reconciled and need not be requeued. */
    static ReconcileResult done() {
        return new Done();
    }

    /** Requeues the key after a delay. */
    static ReconcileResult requeueAfter(Duration after) {
        return new RequeueAfter(after);
    }

    /** Retries after the key's backoff. */
    static ReconcileResult retry() {
        return new Retry();
    }
}
