/**
 * What upstream's rules ask of requests for devices (KEP-4381) beyond their shape. It never
 * allocates devices.
 */
@NullMarked
package dev.kaptan.api.engine.admission.device;

import org.jspecify.annotations.NullMarked;
