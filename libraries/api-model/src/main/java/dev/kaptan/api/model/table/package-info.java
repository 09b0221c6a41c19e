/** Converts objects to the Table rows that kubectl prints. The current time is always passed in. */
@NullMarked
package dev.kaptan.api.model.table;

import org.jspecify.annotations.NullMarked;
