/** Finds the sources of the checkout, for the tests of the whole tree. */
@NullMarked
package dev.kaptan.build;

import org.jspecify.annotations.NullMarked;
