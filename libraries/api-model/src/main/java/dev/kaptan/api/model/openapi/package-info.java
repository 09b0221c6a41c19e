/** Generates the OpenAPI documents for a set of kinds. This package does not serve them. */
@NullMarked
package dev.kaptan.api.model.openapi;

import org.jspecify.annotations.NullMarked;
