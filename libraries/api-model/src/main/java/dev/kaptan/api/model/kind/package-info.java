/**
 * Declarative descriptions of kinds, with a small strategy for behavior that data cannot express.
 * This package neither stores nor serves objects.
 */
@NullMarked
package dev.kaptan.api.model.kind;

import org.jspecify.annotations.NullMarked;
