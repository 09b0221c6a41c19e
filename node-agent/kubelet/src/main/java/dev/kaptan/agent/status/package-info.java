/** Computes the API status of a Pod from its spec and its runtime state. It has no side effects. */
@NullMarked
package dev.kaptan.agent.status;

import org.jspecify.annotations.NullMarked;
