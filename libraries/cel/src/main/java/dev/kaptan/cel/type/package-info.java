/** Types that variables of expressions are declared with, and how large their values may get. */
@NullMarked
package dev.kaptan.cel.type;

import org.jspecify.annotations.NullMarked;
