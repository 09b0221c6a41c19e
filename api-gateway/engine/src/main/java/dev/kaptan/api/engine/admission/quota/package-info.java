/**
 * Enforces ResourceQuotas. It raises the usage in their status before an object is written, and
 * never lowers it but for writes that failed: the controller does that.
 */
@NullMarked
package dev.kaptan.api.engine.admission.quota;

import org.jspecify.annotations.NullMarked;
