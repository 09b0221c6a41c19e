package dev.kaptan.api.engine.registry;

import org.jspecify.annotations.Nullable;

/** What became of a compare-and-set write. */
public sealed interface ConditionalWriteResult {

    /** Written; {@code stored} is the object with its new resourceVersion. */
    record Done(StoredObject stored) implements ConditionalWriteResult {}

    /** Someone else was faster; {@code current} is the object by then, null if there is none. */
    record Conflict(@Nullable StoredObject current) implements ConditionalWriteResult {}
}
