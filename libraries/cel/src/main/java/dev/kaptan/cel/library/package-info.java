/**
 * The functions that expressions may call: the standard ones, cel-go's extensions that Kubernetes
 * turns on, and <a href="https://kubernetes.io/docs/reference/using-api/cel/">Kubernetes' own</a>.
 * Knows nothing of syntax and of what a call costs.
 */
@NullMarked
package dev.kaptan.cel.library;

import org.jspecify.annotations.NullMarked;
