package dev.kaptan.scheduler.model;

/**
 * A PersistentVolumeClaim that a Pod references.
 *
 * @param ephemeral whether it belongs to a generic ephemeral volume of this Pod
 */
public record VolumeClaimReference(String name, boolean ephemeral) {}
