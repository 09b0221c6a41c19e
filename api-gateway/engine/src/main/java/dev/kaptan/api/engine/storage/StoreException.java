package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.Nullable;

/** Thrown when a store operation fails. */
public sealed class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The failure category, which determines how the caller can recover. */
    public enum Reason {
        /** The requested revision has been compacted; the caller must relist. */
        COMPACTED,
        /**
         * The store did not respond, has no leader or is disconnected. A write may or may not have
         * been applied.
         */
        UNAVAILABLE,
        /**
         * The store rejected the request because of its size, a lack of space or an internal error.
         */
        REJECTED
    }

    /** The rejection of a value that is larger than the store accepts. */
    public static final class TooLarge extends StoreException {
        private static final long serialVersionUID = 1L;

        public TooLarge(String message, Throwable cause) {
            super(Reason.REJECTED, message, cause);
        }
    }

    private final Reason reason;

    private StoreException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public static StoreException compacted(long revision, @Nullable Throwable cause) {
        return new StoreException(
                Reason.COMPACTED, "revision " + revision + " has been compacted", cause);
    }

    public static StoreException unavailable(String message, @Nullable Throwable cause) {
        return new StoreException(Reason.UNAVAILABLE, message, cause);
    }

    public static StoreException rejected(String message, @Nullable Throwable cause) {
        return new StoreException(Reason.REJECTED, message, cause);
    }

    public Reason reason() {
        return reason;
    }
}
