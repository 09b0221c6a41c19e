package dev.kaptan.api.engine.registry.write;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.UnaryOperator;

/**
 * Computes the desired state of an object from its current state. Called again with the newer state
 * after a conflict.
 */
@FunctionalInterface
public interface UpdateFunction {

    /**
     * @param old must not be modified; null if the object does not exist
     * @return a new tree, with the client's resourceVersion precondition, if any
     * @throws dev.kaptan.api.model.status.ApiException if the change cannot be made
     */
    ObjectNode apply(@Nullable ObjectNode old);

    /** Returns whether {@link #apply} updates {@code managedFields} itself. */
    default boolean recordsFields() {
        return false;
    }

    /** Returns an update that requires an existing object and otherwise fails with NotFound. */
    static UpdateFunction ofExisting(WriteTarget target, UnaryOperator<ObjectNode> change) {
        return old -> {
            if (old == null) {
                throw target.notFound();
            }
            return change.apply(old);
        };
    }
}
