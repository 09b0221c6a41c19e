package dev.kaptan.scheduler.volume;

/**
 * Identifies a CSI volume, independent of the claims and Pods that use it.
 *
 * @param handle the volume handle, or a placeholder until the volume is provisioned
 */
public record CsiVolumeId(String driver, String handle) {}
