package dev.kaptan.robustness.cluster;

import java.nio.file.Path;
import java.util.List;

/**
 * The parameters of a member's start.
 *
 * @param clientPort where it listens for clients
 * @param peerPort where it listens for members
 * @param peers all members, itself included, by the ports at which others reach them
 * @param joining whether it joins a cluster that is there already
 * @param databasePort where it reaches the database of the run, 0 if there is none
 */
public record MemberLaunchSpec(
        String name,
        Path directory,
        int clientPort,
        int peerPort,
        List<Peer> peers,
        boolean joining,
        int databasePort) {

    /** The member's data directory, below its own directory. */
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
