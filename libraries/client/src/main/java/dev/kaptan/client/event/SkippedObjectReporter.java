package dev.kaptan.client.event;

import dev.kaptan.client.cache.SkippedObjectListener;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Counter;

/**
 * Reports skipped objects in the log, as Events on the object, and in the metric {@code
 * informer.skipped.objects}.
 */
public final class SkippedObjectReporter implements SkippedObjectListener {
    /** The Event reason used when a component skips an object. */
    public static final String SKIPPED = "ObjectSkipped";

    /** The Event reason used when the object is no longer skipped. */
    public static final String HANDLED = "ObjectHandled";

    /** The message of a {@link #HANDLED} Event. */
    public static final String HANDLED_MESSAGE = "Is no longer skipped";

    private final SkippedObjectListener log = SkippedObjectListener.toLog();
    private final EventRecorder events;
    private final Counter objects;

    SkippedObjectReporter(EventRecorder events, Counter objects) {
        this.events = events;
        this.objects = objects;
    }

    @Override
    public void skipped(HasMetadata object, RuntimeException cause) {
        log.skipped(object, cause);
        objects.increment();
        warn(object, cause);
    }

    @Override
    public void stillSkipped(HasMetadata object, RuntimeException cause) {
        log.stillSkipped(object, cause);
        warn(object, cause);
    }

    private void warn(HasMetadata object, RuntimeException cause) {
        events.warning(
                object, SKIPPED, "Cannot be handled and is skipped until it changes: " + cause);
    }

    @Override
    public void noLongerSkipped(HasMetadata object) {
        log.noLongerSkipped(object);
        events.normal(object, HANDLED, HANDLED_MESSAGE);
    }
}
