/**
 * Applies LimitRanges to Pods and PersistentVolumeClaims. Total namespace usage is handled by
 * quotas.
 */
@NullMarked
package dev.kaptan.api.engine.admission.limitrange;

import org.jspecify.annotations.NullMarked;
