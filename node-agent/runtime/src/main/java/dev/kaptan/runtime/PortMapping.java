package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

/**
 * A host port that is forwarded to the sandbox.
 *
 * @param hostIp the address to listen on, or null for all
 */
public record PortMapping(
        Protocol protocol, int hostPort, int containerPort, @Nullable String hostIp) {

    /** The transport protocol, as in a container port's {@code protocol}. */
    public enum Protocol {
        TCP,
        UDP,
        SCTP
    }

    public PortMapping {
        ArgumentChecks.between("hostPort", hostPort, 1, 65535);
        ArgumentChecks.between("containerPort", containerPort, 1, 65535);
    }
}
