package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CostBudget;

/**
 * What a function does. Values of a type that it does not take may end in a {@link
 * ClassCastException}, which the caller reports as "no such overload".
 */
@FunctionalInterface
public interface LibraryFunction {

    /**
     * @param arguments the receiver of a member call first
     */
    Object call(Object[] arguments, CostBudget budget);
}
