/**
 * How answers are written: JSON, YAML, tables, metadata alone; it never decides what is answered.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.output;

import org.jspecify.annotations.NullMarked;
