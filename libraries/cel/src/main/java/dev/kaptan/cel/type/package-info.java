/** The declared types of CEL variables, with size bounds for their values. */
@NullMarked
package dev.kaptan.cel.type;

import org.jspecify.annotations.NullMarked;
