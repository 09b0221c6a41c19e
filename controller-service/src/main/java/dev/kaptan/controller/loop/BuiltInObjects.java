package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.WorkQueue;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.util.function.Predicate;

/** Recreates the objects that ship with the cluster, such as the default StorageClass. */
public final class BuiltInObjects {

    /**
     * Gives a user time to replace an object, which requires a delete and a create if fields are
     * immutable.
     */
    private static final Duration RESTORE_DELAY = Duration.ofSeconds(5);

    private BuiltInObjects() {}

    /** Enqueues a key five seconds after each deletion of an object whose name matches. */
    public static <T extends HasMetadata, K> void afterDeletion(
            Informer<T> objects, Predicate<String> name, WorkQueue<K> queue, K key) {
        objects.handle(
                InformerEventHandler.onDeleted(last -> {
                    if (name.test(last.getMetadata().getName())) {
                        queue.addAfter(key, RESTORE_DELAY);
                    }
                }));
    }
}
