/**
 * Upstream's validation of device requests (KEP-4381) beyond their structure. Devices are allocated
 * elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.admission.device;

import org.jspecify.annotations.NullMarked;
