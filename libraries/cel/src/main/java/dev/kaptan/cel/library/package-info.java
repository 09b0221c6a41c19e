/**
 * The CEL function library: the standard functions, the cel-go extensions that Kubernetes enables,
 * and <a href="https://kubernetes.io/docs/reference/using-api/cel/">Kubernetes' own</a>. Syntax and
 * call costs are handled elsewhere.
 */
@NullMarked
package dev.kaptan.cel.library;

import org.jspecify.annotations.NullMarked;
