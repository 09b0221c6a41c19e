/**
 * Role-based access control, evaluated from cached roles and bindings without reading the store.
 */
@NullMarked
package dev.kaptan.api.engine.authorization.rbac;

import org.jspecify.annotations.NullMarked;
