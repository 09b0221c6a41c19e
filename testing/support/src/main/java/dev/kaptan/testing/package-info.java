/** Helpers for the tests of all modules. */
@NullMarked
package dev.kaptan.testing;

import org.jspecify.annotations.NullMarked;
