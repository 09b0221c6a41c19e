/** Reads RBAC roles and bindings through the API. It makes no authorization decisions. */
@NullMarked
package dev.kaptan.cli.permissions;

import org.jspecify.annotations.NullMarked;
