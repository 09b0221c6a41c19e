package dev.kaptan.robustness.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * The parameters for starting a member.
 *
 * @param clientPort the port on which it listens for clients
 * @param peerPort the port on which it listens for peers
 * @param peers all members, including itself, with the ports at which others reach them
 * @param joining whether it joins an existing cluster
 * @param databasePort the port of the run's database, or 0 if there is none
 */
public record MemberLaunchSpec(
        String name,
        Path directory,
        int clientPort,
        int peerPort,
        List<Peer> peers,
        boolean joining,
        int databasePort) {

    /** The name of the data directory within the member's directory. */
    static final String DATA = "data";

    public MemberLaunchSpec {
        peers = List.copyOf(peers);
    }

    /** A member's name and peer port as the others see them. */
    public record Peer(String name, int port) {

        public String url() {
            return "http://127.0.0.1:" + port;
        }
    }
}
