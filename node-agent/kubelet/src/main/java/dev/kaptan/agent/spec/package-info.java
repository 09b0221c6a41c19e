/**
 * Reads values from a Pod spec, with upstream's defaults applied. It never inspects runtime state.
 */
@NullMarked
package dev.kaptan.agent.spec;

import org.jspecify.annotations.NullMarked;
