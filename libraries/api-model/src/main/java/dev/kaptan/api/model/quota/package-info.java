/**
 * Computes the ResourceQuota usage of objects and which quotas match them. This package neither
 * admits requests nor writes objects.
 */
@NullMarked
package dev.kaptan.api.model.quota;

import org.jspecify.annotations.NullMarked;
