/**
 * Has drivers make the devices of ResourceClaims ready for Pods (KEP-4381), and undo that. Notes on
 * disk what it asked for. Never allocates a device.
 */
@NullMarked
package dev.kaptan.agent.device;

import org.jspecify.annotations.NullMarked;
