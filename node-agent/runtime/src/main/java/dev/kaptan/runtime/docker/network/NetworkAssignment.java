package dev.kaptan.runtime.docker.network;

import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

/**
 * The network and address for a new sandbox.
 *
 * @param address null if the engine assigns one
 * @param ipv6Address null unless the node is dual-stack
 */
public record NetworkAssignment(
        String networkName, @Nullable IpAddress address, @Nullable IpAddress ipv6Address) {}
