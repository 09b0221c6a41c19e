package dev.kaptan.network.policy;

/**
 * The first packet of a connection or flow.
 *
 * @param protocol in uppercase
 */
public record Packet(String from, String to, String protocol, int port) {}
