package dev.kaptan.network.policy;

/**
 * The first packet of a connection or flow.
 *
 * @param protocol in upper case
 */
public record Packet(String from, String to, String protocol, int port) {}
