/**
 * The interfaces for validating custom resources against the CEL rules ({@code
 * x-kubernetes-validations}) of their schema. The {@code cel} module implements them, and this
 * package has no dependency on CEL.
 */
@NullMarked
package dev.kaptan.api.model.rule;

import org.jspecify.annotations.NullMarked;
