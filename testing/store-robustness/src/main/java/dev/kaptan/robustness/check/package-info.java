/**
 * Checks whether a recorded history satisfies etcd's guarantees: strict serializability of keys,
 * and ordered, unique, complete, atomic, resumable and bookmarkable watches. Has no side effects.
 *
 * <p>Revisions make this a linear check: each write states its position in the order, so no search
 * is needed. Only calls without a response must be placed, using the events that watchers saw.
 */
@NullMarked
package dev.kaptan.robustness.check;

import org.jspecify.annotations.NullMarked;
