/**
 * Allocates devices to ResourceClaims (Dynamic Resource Allocation, KEP-4381). Reads informer
 * caches and makes no API writes.
 */
@NullMarked
package dev.kaptan.scheduler.device;

import org.jspecify.annotations.NullMarked;
