package dev.kaptan.client.cache;

import java.util.function.Consumer;

/**
 * Told of every change, after the store shows it, in order, by the informer's one thread. <p>Must not block: put a key into a work queue and return. Changes that fell together while the connection was lost come as one. <p>An object on which a method throws is skipped until it changes, for this handler alone, and {@link SkippedObjectListener} hears of it.
 */
public interface InformerEventHandler<T> {
    /** The object is new in the mirror. */
    void added(T object);

    /** The object changed; the two may be equal after a reconnect. */
    void updated(T before, T after);

    /** The object is gone; this is its last known state. */
    void deleted(T last);

    /** A handler that treats all three the same: the object's latest state. */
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

    /** A handler for which only the end of an object matters. */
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
