package dev.kaptan.scheduler.model;

/**
 * A claim that a Pod uses.
 *
 * @param ephemeral whether it is made for this Pod alone
 */
public record VolumeClaimReference(String name, boolean ephemeral) {}
