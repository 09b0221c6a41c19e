/**
 * CEL validation rules for custom resources ({@code x-kubernetes-validations}): validates the rules
 * in a CRD and evaluates them against objects. No CEL class is loaded until the first rule is
 * compiled.
 */
@NullMarked
package dev.kaptan.cel;

import org.jspecify.annotations.NullMarked;
