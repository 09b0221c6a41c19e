package dev.kaptan.api.engine.rest.write;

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
     * Returns the desired state of the object.
     *
     * @param old the current object, which must not be modified; null if it does not exist
     * @return a new JSON tree, including the client's resourceVersion precondition, if any
     * @throws dev.kaptan.api.model.status.ApiException if the change cannot be made
     */
    ObjectNode apply(@Nullable ObjectNode old);

    /** Returns whether {@link #apply} updates {@code managedFields} itself. */
    default boolean recordsFields() {
        return false;
    }

    /** Returns an update function that fails with NotFound if the object does not exist. */
    static UpdateFunction ofExisting(WriteTarget target, UnaryOperator<ObjectNode> change) {
        return old -> {
            if (old == null) {
                throw target.notFound();
            }
            return change.apply(old);
        };
    }
}
