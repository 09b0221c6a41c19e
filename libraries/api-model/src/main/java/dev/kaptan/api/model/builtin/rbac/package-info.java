/**
 * Defaulting and validation of RBAC roles and bindings. This package does not authorize requests.
 */
@NullMarked
package dev.kaptan.api.model.builtin.rbac;

import org.jspecify.annotations.NullMarked;
