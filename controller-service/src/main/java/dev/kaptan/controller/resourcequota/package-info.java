/**
 * The ResourceQuota controller, which calculates each namespace's usage. It rejects nothing; the
 * API server's admission plugin enforces quotas based on this usage.
 */
@NullMarked
package dev.kaptan.controller.resourcequota;

import org.jspecify.annotations.NullMarked;
