package dev.kaptan.client.cache;

import java.util.function.Consumer;

/**
 * Receives every change in order, on the informer's thread, after the store has been updated.
 *
 * <p>Handlers must not block: add a key to a work queue and return. Changes made while the
 * connection was down may be merged into one.
 *
 * <p>If a method throws, this handler alone skips the object until it changes, and {@link
 * SkippedObjectListener} is notified.
 */
public interface InformerEventHandler<T> {
    /** Called when an object is added to the cache. */
    void added(T object);

    /**
     * Called when an object changes. After a reconnect, before and after may be equal. They always
     * have the same UID: a recreated object is reported as deleted and added, while the store
     * already has the new one.
     */
    void updated(T before, T after);

    /** Called with the last known state of a deleted object. */
    void deleted(T last);

    /** Returns a handler that passes on the object's latest state for adds, updates and deletes. */
    static <T> InformerEventHandler<T> onAny(Consumer<? super T> handler) {
        return new InformerEventHandler<>() {
            @Override
            public void added(T object) {
                handler.accept(object);
            }

            @Override
            public void updated(T before, T after) {
                handler.accept(after);
            }

            @Override
            public void deleted(T last) {
                handler.accept(last);
            }
        };
    }

    /** Returns a handler that reacts only to deletions. */
    static <T> InformerEventHandler<T> onDeleted(Consumer<? super T> handler) {
        return new InformerEventHandler<>() {
            @Override
            public void added(T object) {}

            @Override
            public void updated(T before, T after) {}

            @Override
            public void deleted(T last) {
                handler.accept(last);
            }
        };
    }
}
