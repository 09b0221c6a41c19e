package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.util.concurrent.atomic.AtomicBoolean;

/** A temporary use of a shared informer; see {@link SharedInformers#register}. */
public final class InformerRegistration<T extends HasMetadata> implements AutoCloseable {

    private final Informer<T> informer;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    InformerRegistration(Informer<T> informer, Runnable release) {
        this.informer = informer;
        this.release = release;
    }

    /** Returns the informer, which must not be used after {@link #close}. */
    public Informer<T> informer() {
        return informer;
    }

    /**
     * Removes the handler, and stops the informer if nothing else uses it. Does not wait for a
     * delivery in progress.
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release.run();
        }
    }
}
