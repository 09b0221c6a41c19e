package dev.kaptan.state.ratis;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a Raft log member. Once the directory holds a log, that log defines the
 * membership, and {@code members} only lists peers to contact.
 *
 * @param directory the directory of the log and the snapshots
 * @param clusterToken distinguishes clusters; members of another cluster are rejected
 * @param self this member's name, one of {@code members}
 * @param segmentBytes the size of each preallocated log file
 * @param snapshotBytes the number of log bytes after which the next snapshot is due
 * @param requestTimeout how long an append may take
 * @param clientUrls the URLs at which clients reach this member
 * @param transport the peer transport, or null for a member that never has peers
 * @param joinsExisting whether this member joins an existing cluster
 */
public record RatisSettings(
        Path directory,
        String clusterToken,
        String self,
        List<Peer> members,
        long segmentBytes,
        long snapshotBytes,
        Duration requestTimeout,
        List<String> clientUrls,
        @Nullable TransportSettings transport,
        boolean joinsExisting) {

    public RatisSettings {
        members = List.copyOf(members);
        clientUrls = List.copyOf(clientUrls);
        if (members.stream().noneMatch(member -> member.name().equals(self))) {
            throw new IllegalArgumentException(
                    "'" + self + "' is not among the members " + members);
        }
        if (transport == null && members.size() > 1) {
            throw new IllegalArgumentException("several members need a transport");
        }
    }

    /** Creates the settings of a member that never has peers. */
    public RatisSettings(
            Path directory,
            String clusterToken,
            String self,
            List<Peer> members,
            long segmentBytes,
            long snapshotBytes,
            Duration requestTimeout) {
        this(
                directory,
                clusterToken,
                self,
                members,
                segmentBytes,
                snapshotBytes,
                requestTimeout,
                List.of(),
                null,
                false);
    }

    Peer selfPeer() {
        return members.stream().filter(each -> each.name().equals(self)).findFirst().orElseThrow();
    }

    List<Peer> others() {
        return members.stream().filter(each -> !each.name().equals(self)).toList();
    }

    String peerScheme() {
        return transport != null && transport.tls() != null ? "https://" : "http://";
    }

    /** A member's name and {@code host:port} for peers. A single member's address is unused. */
    public record Peer(String name, String address) {}

    /** The settings of the peer port. {@code tls} is null for plaintext. */
    public record TransportSettings(
            InetSocketAddress listen, @Nullable PeerTls tls, Duration electionTimeout) {}

    /**
     * The PEM files for peer TLS: this member's certificate for both server and client use, its
     * key, and the CA of all peers.
     */
    public record PeerTls(Path certificate, Path key, Path ca) {}
}
