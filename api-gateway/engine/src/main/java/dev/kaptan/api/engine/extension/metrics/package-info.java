/**
 * The {@code metrics.k8s.io/v1beta1} API for current node and Pod usage. Kubelets are scraped only
 * on demand, and nothing is stored.
 */
@NullMarked
package dev.kaptan.api.engine.extension.metrics;

import org.jspecify.annotations.NullMarked;
