/**
 * The port through which custom resources are checked against the rules ({@code
 * x-kubernetes-validations}) of their schema. The module {@code cel} evaluates them; this package
 * knows no expression language.
 */
@NullMarked
package dev.kaptan.api.model.rule;

import org.jspecify.annotations.NullMarked;
