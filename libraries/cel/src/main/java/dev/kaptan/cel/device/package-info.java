/**
 * Expressions that select devices (KEP-4381), for the API that accepts them and the scheduler that
 * evaluates them. It knows no object of the API.
 */
@NullMarked
package dev.kaptan.cel.device;

import org.jspecify.annotations.NullMarked;
