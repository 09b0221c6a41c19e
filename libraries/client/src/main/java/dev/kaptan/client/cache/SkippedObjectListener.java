package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where informers report objects that they skip: those that a handler, an index or the decoder
 * fails on. All other objects are served meanwhile.
 */
public interface SkippedObjectListener {
    /** An object is skipped from now on, whatever changes it has until {@link #ended}. */
    void skipped(HasMetadata object, RuntimeException cause);

    /** An object is still skipped; called every five to ten minutes. */
    void stillSkipped(HasMetadata object, RuntimeException cause);

    /** An object that was skipped has been handled after a change, or was deleted. */
    void ended(HasMetadata object);

    /** Reports to the log alone. */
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
            public void ended(HasMetadata object) {
                log.info("{} is no longer skipped", name(object));
            }

            private static String name(HasMetadata object) {
                return object.getKind() + " " + ObjectKey.of(object);
            }
        };
    }
}
