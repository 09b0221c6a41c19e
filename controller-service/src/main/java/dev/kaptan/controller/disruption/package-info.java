/**
 * The disruption controller, which computes how many Pods of a PodDisruptionBudget may currently be
 * evicted. The eviction subresource enforces the result; this package never evicts.
 */
@NullMarked
package dev.kaptan.controller.disruption;

import org.jspecify.annotations.NullMarked;
