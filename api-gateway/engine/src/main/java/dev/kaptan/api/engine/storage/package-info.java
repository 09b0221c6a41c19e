/**
 * The key-value store interface, with etcd's semantics. It handles only bytes, never API objects.
 */
@NullMarked
package dev.kaptan.api.engine.storage;

import org.jspecify.annotations.NullMarked;
