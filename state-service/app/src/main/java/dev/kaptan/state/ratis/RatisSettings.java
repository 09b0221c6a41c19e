package dev.kaptan.state.ratis;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a member of the log. Once the directory holds a log, that log defines the
 * members, and {@code members} only lists peers to ask.
 *
 * @param directory directory of the log and the snapshots
 * @param clusterToken distinguishes clusters: members of another cluster are refused
 * @param self this member's name, one of {@code members}
 * @param segmentBytes size of a log file; it is allocated at once, so that appends never have to
 * @param snapshotBytes logged bytes after which the next snapshot is due
 * @param requestTimeout how long an append may take
 * @param clientUrls where clients reach this member
 * @param transport how peers reach this member; null for a member that never has peers
 * @param joins whether this member joins an existing cluster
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
        boolean joins) {

    public RatisSettings {
        members = List.copyOf(members);
        clientUrls = List.copyOf(clientUrls);
        if (members.stream().noneMatch(member -> member.name().equals(self))) {
            throw new IllegalArgumentException("'" + self + "' is none of the members " + members);
        }
        if (transport == null && members.size() > 1) {
            throw new IllegalArgumentException("several members need a transport");
        }
    }

    /** A member that never has peers. */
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

    Peer own() {
        return members.stream().filter(each -> each.name().equals(self)).findFirst().orElseThrow();
    }

    List<Peer> others() {
        return members.stream().filter(each -> !each.name().equals(self)).toList();
    }

    String peerScheme() {
        return transport != null && transport.tls() != null ? "https://" : "http://";
    }

    /**
     * A member and where its peers reach it ({@code host:port}; unused where there is only one).
     */
    public record Peer(String name, String address) {}

    /**
     * The port for peers.
     *
     * @param tls null for plain text
     */
    public record TransportSettings(InetSocketAddress listen, @Nullable PeerTls tls) {}

    /** PEM files: our certificate for both directions, its key, and the CA of all peers. */
    public record PeerTls(Path certificate, Path key, Path ca) {}
}
