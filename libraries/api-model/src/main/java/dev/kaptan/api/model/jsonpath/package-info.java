/** The read-only subset of JSONPath that printer columns and subresource paths need. */
@NullMarked
package dev.kaptan.api.model.jsonpath;

import org.jspecify.annotations.NullMarked;
