/** A Testcontainers module for a Kaptan cluster that runs real containers. */
@NullMarked
package dev.kaptan.testcontainers;

import org.jspecify.annotations.NullMarked;
