/**
 * Compiles expressions and evaluates them. Parser and type checker are cel-java's; what an
 * expression costs and computes is decided here (docs/adr/0017). The types of cel-java are not seen
 * outside.
 */
@NullMarked
package dev.kaptan.cel.program;

import org.jspecify.annotations.NullMarked;
