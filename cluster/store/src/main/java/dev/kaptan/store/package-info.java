/** Connects an API server to a store member in the same JVM, without a network connection. */
@NullMarked
package dev.kaptan.store;

import org.jspecify.annotations.NullMarked;
