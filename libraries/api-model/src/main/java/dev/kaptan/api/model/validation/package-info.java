/** The building blocks that the validation of all built-in kinds shares. It knows no kind. */
@NullMarked
package dev.kaptan.api.model.validation;

import org.jspecify.annotations.NullMarked;
