package dev.kaptan.scheduler.volume;

/**
 * A volume of a CSI driver, whichever claims and Pods use it.
 *
 * @param handle the driver's name of it, or one that no driver gives while it is yet to be made
 */
public record CsiVolumeId(String driver, String handle) {}
