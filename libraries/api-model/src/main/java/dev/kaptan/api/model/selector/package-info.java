/** Parsing and matching of label and field selectors. This package does not look up objects. */
@NullMarked
package dev.kaptan.api.model.selector;

import org.jspecify.annotations.NullMarked;
