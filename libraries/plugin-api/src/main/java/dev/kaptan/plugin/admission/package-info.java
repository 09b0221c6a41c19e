/**
 * Admission plugins, which change or reject a write after it has been authorized. See <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/">admission
 * control</a>.
 */
@NullMarked
package dev.kaptan.plugin.admission;

import org.jspecify.annotations.NullMarked;
