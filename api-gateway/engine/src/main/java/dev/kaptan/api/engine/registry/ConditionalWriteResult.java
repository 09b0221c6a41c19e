package dev.kaptan.api.engine.registry;

import org.jspecify.annotations.Nullable;

/** The result of a compare-and-set write. */
public sealed interface ConditionalWriteResult {

    /** The write succeeded; {@code stored} is the object with its new resourceVersion. */
    record Done(StoredObject stored) implements ConditionalWriteResult {}

    /**
     * A concurrent write won; {@code current} is the latest object, or null if it does not exist.
     */
    record Conflict(@Nullable StoredObject current) implements ConditionalWriteResult {}
}
