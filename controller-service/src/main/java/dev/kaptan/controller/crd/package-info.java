/**
 * Installs the CRDs that the built-in controllers implement. It never modifies a CRD that already
 * exists.
 */
@NullMarked
package dev.kaptan.controller.crd;

import org.jspecify.annotations.NullMarked;
