package dev.kaptan.api.engine.registry.write;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.UnaryOperator;

/** Computes the state that a write wants; called again with a newer one where it was overtaken. */
@FunctionalInterface
public interface UpdateFunction {

    /**
     * @param old not to be changed; null where there is no object
     * @return a tree of its own, with the resourceVersion that the client relies on, if any
     * @throws dev.kaptan.api.model.status.ApiException where the change cannot be made
     */
    ObjectNode apply(@Nullable ObjectNode old);

    /** Whether the change itself records field managers. */
    default boolean recordsFields() {
        return false;
    }

    /** A change that needs an object; without one the client is told that it is not found. */
    static UpdateFunction ofExisting(WriteTarget target, UnaryOperator<ObjectNode> change) {
        return old -> {
            if (old == null) {
                throw target.notFound();
            }
            return change.apply(old);
        };
    }
}
