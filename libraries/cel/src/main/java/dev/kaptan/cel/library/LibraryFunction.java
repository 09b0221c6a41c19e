package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CostBudget;

/**
 * The implementation of a CEL function. Arguments of the wrong type may cause a {@link
 * ClassCastException}, which the caller reports as "no such overload".
 */
@FunctionalInterface
public interface LibraryFunction {

    /**
     * Calls the function.
     *
     * @param arguments the arguments, starting with the receiver of a member call
     */
    Object call(Object[] arguments, CostBudget budget);
}
