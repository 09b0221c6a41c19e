/** Allocates Pod IP addresses. It never calls an engine. */
@NullMarked
package dev.kaptan.runtime.address;

import org.jspecify.annotations.NullMarked;
