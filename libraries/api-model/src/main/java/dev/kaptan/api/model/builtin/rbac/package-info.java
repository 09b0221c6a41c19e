/** Roles and bindings: defaults and validation; never authorizes requests. */
@NullMarked
package dev.kaptan.api.model.builtin.rbac;

import org.jspecify.annotations.NullMarked;
