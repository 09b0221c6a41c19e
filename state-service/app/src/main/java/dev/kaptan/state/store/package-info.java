/**
 * The client-facing store: commands go through the log in batches, and reads come from the
 * resulting state. Independent of the wire protocol.
 */
@NullMarked
package dev.kaptan.state.store;

import org.jspecify.annotations.NullMarked;
