/**
 * Calls DRA drivers to prepare and unprepare the devices of ResourceClaims (KEP-4381), and records
 * each request on disk. It never allocates devices.
 */
@NullMarked
package dev.kaptan.agent.device;

import org.jspecify.annotations.NullMarked;
