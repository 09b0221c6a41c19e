/**
 * The API {@code metrics.k8s.io/v1beta1}: what nodes and Pods use now. Agents are asked when
 * somebody asks, so that nothing is gathered for nobody; nothing is stored.
 */
@NullMarked
package dev.kaptan.api.engine.registry.metrics;

import org.jspecify.annotations.NullMarked;
