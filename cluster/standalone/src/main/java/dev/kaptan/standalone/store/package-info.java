/** Starts, grows, snapshots and connects to the store of a cluster. */
@NullMarked
package dev.kaptan.standalone.store;

import org.jspecify.annotations.NullMarked;
