package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The result of a successful write.
 *
 * @param created whether the object was created
 * @param warnings the warnings for the client
 */
public record WriteResult(StoredObject stored, boolean created, List<String> warnings) {

    public WriteResult {
        warnings = List.copyOf(warnings);
    }

    public ObjectNode object() {
        return stored.object();
    }

    /** Returns the HTTP status: 201 for a creation, otherwise 200. */
    int code() {
        return created ? 201 : 200;
    }

    /**
     * Runs a write, and adds the warnings about the request's body to its result or failure.
     *
     * @param earlier read after the write, which may add to it
     */
    static WriteResult afterWarnings(Collection<String> earlier, Supplier<WriteResult> write) {
        try {
            WriteResult result = write.get();
            return earlier.isEmpty()
                    ? result
                    : new WriteResult(
                            result.stored(),
                            result.created(),
                            Stream.concat(earlier.stream(), result.warnings().stream())
                                    .distinct()
                                    .toList());
        } catch (ApiException e) {
            throw e.afterWarnings(earlier);
        }
    }
}
