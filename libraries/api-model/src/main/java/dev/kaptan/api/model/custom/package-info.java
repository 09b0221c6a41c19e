/**
 * Validation of CustomResourceDefinitions and of their custom resources. These are pure functions
 * over JSON trees that do not know which CRDs exist.
 */
@NullMarked
package dev.kaptan.api.model.custom;

import org.jspecify.annotations.NullMarked;
