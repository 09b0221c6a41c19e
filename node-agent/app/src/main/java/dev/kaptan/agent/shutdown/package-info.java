/**
 * Ends the Pods of a node in order before its machine goes down. It decides when and in which
 * order; the workers end them.
 */
@NullMarked
package dev.kaptan.agent.shutdown;

import org.jspecify.annotations.NullMarked;
