/**
 * Computes the next actions for a Pod from its spec and its runtime state. It never calls the
 * runtime, the API server or a clock.
 */
@NullMarked
package dev.kaptan.agent.plan;

import org.jspecify.annotations.NullMarked;
