package dev.kaptan.controller.loop;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.WorkQueue;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.util.function.Predicate;

/** Schedules the recreation of deleted built-in objects, such as the default StorageClass. */
public final class BuiltInObjectRecreator {

    /**
     * The delay before recreation, which lets a user replace an object by deleting and creating it.
     */
    private static final Duration RESTORE_DELAY = Duration.ofSeconds(5);

    private BuiltInObjectRecreator() {}

    /** Enqueues {@code key} five seconds after an object with a matching name is deleted. */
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
