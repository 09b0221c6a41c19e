/**
 * Compiles and evaluates CEL expressions. cel-java parses and type-checks them; evaluation and cost
 * are implemented here (docs/adr/0017). No cel-java type is exposed outside this package.
 */
@NullMarked
package dev.kaptan.cel.program;

import org.jspecify.annotations.NullMarked;
