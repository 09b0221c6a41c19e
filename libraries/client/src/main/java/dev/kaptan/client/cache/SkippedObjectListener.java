package dev.kaptan.client.cache;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notified when an informer skips an object because a handler, an index or the decoder failed on
 * it. All other objects are still processed.
 */
public interface SkippedObjectListener {
    /**
     * Called when an object is first skipped. Not called again for that object until after {@link
     * #noLongerSkipped}.
     */
    void skipped(HasMetadata object, RuntimeException cause);

    /** Called every five to ten minutes while an object is still skipped. */
    void stillSkipped(HasMetadata object, RuntimeException cause);

    /** Called when a skipped object has been handled after a change, or was deleted. */
    void noLongerSkipped(HasMetadata object);

    /** Returns an isolation for a loop over many objects that reports to this listener. */
    default ObjectIsolation<HasMetadata> isolation() {
        return new ObjectIsolation<>(
                object -> object.getKind() + " " + ObjectKey.of(object), this::skipped);
    }

    /** Returns a listener that only logs. */
    static SkippedObjectListener toLog() {
        Logger log = LoggerFactory.getLogger(SkippedObjectListener.class);
        return new SkippedObjectListener() {
            @Override
            public void skipped(HasMetadata object, RuntimeException cause) {
                log.error("{} is skipped until it changes", name(object), cause);
            }

            @Override
            public void stillSkipped(HasMetadata object, RuntimeException cause) {
                log.debug("{} is still skipped", name(object));
            }

            @Override
            public void noLongerSkipped(HasMetadata object) {
                log.info("{} is no longer skipped", name(object));
            }

            private static String name(HasMetadata object) {
                return object.getKind() + " " + ObjectKey.of(object);
            }
        };
    }
}
