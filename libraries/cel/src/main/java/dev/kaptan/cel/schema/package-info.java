/**
 * What expressions see of objects with a schema: types, escaped names of fields, and values that
 * are read off the JSON when an expression asks for them.
 */
@NullMarked
package dev.kaptan.cel.schema;

import org.jspecify.annotations.NullMarked;
