/**
 * Descriptions of API kinds, and the strategies that implement kind-specific behavior. This package
 * neither stores nor serves objects.
 */
@NullMarked
package dev.kaptan.api.model.kind;

import org.jspecify.annotations.NullMarked;
