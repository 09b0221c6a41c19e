package dev.kaptan.client.workqueue;

import java.time.Duration;

/** How an attempt ended that did not fail. */
public sealed interface ReconcileResult {
    /** Nothing is left to do until something changes. */
    record Done() implements ReconcileResult {}

    /** To be looked at again after a while, even if nothing changes. */
    record RequeueAfter(Duration after) implements ReconcileResult {}

    /** To be tried again after the key's back-off, without a log line. */
    record Retry() implements ReconcileResult {}

    /** Nothing is left to do until something changes. */
    static ReconcileResult done() {
        return new Done();
    }

    /** To be looked at again after a while. */
    static ReconcileResult again(Duration after) {
        return new RequeueAfter(after);
    }

    /** To be tried again after the key's back-off. */
    static ReconcileResult retry() {
        return new Retry();
    }
}
