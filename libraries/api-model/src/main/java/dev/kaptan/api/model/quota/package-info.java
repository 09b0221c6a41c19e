/**
 * What objects use of a ResourceQuota, and which quotas concern them; never decides a request and
 * never writes.
 */
@NullMarked
package dev.kaptan.api.model.quota;

import org.jspecify.annotations.NullMarked;
