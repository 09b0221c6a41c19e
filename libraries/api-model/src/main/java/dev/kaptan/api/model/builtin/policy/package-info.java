/**
 * Defaulting and validation of ResourceQuotas, LimitRanges and PodDisruptionBudgets. This package
 * does not enforce them.
 */
@NullMarked
package dev.kaptan.api.model.builtin.policy;

import org.jspecify.annotations.NullMarked;
