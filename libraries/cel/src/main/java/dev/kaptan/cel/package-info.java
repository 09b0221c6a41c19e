/**
 * Validation rules of custom resources ({@code x-kubernetes-validations}): which of them a
 * definition may have, and what they say about objects. Nothing of the expression language is
 * loaded before the first rule is compiled.
 */
@NullMarked
package dev.kaptan.cel;

import org.jspecify.annotations.NullMarked;
