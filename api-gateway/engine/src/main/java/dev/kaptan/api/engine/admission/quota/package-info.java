/**
 * Enforces ResourceQuotas by raising the usage in their status before an object is written. It
 * lowers usage only for failed writes; the quota controller does the rest.
 */
@NullMarked
package dev.kaptan.api.engine.admission.quota;

import org.jspecify.annotations.NullMarked;
