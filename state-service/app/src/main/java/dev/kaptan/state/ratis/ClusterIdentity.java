package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.ChecksummedTextFile;

import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The ids of the cluster and its members, for Ratis and for etcd's clients.
 *
 * <p>Ratis knows the first members by their names. Their etcd ids are hashes of cluster token and
 * name. A member that was added later has a random id, which it keeps in its data directory. Its
 * successor of the same name gets another id.
 */
record ClusterIdentity(String clusterToken) {

    private static final String ADDED = "#";
    private static final String FILE = "member";

    RaftGroupId group() {
        return RaftGroupId.valueOf(hash(clusterToken));
    }

    long clusterId() {
        return hash(clusterToken).getMostSignificantBits();
    }

    /** Stable, and never 0 in practice. */
    long memberId(RaftPeerId peer) {
        var text = peer.toString();
        return text.startsWith(ADDED)
                ? Long.parseUnsignedLong(text.substring(ADDED.length()), 16)
                : hash(clusterToken + "/" + text).getMostSignificantBits();
    }

    /** What Ratis calls a member that is added. */
    static RaftPeerId added(long memberId) {
        return RaftPeerId.valueOf(ADDED + "%016x".formatted(memberId));
    }

    RaftGroup groupOf(List<RatisSettings.Peer> members) {
        return RaftGroup.valueOf(group(), members.stream().map(ClusterIdentity::peer).toList());
    }

    /** The id of a member that was added later; null for one of the first members. */
    static @Nullable RaftPeerId read(Path directory) throws IOException {
        var file = directory.resolve(FILE);
        return Files.exists(file) ? RaftPeerId.valueOf(ChecksummedTextFile.read(file)) : null;
    }

    static void write(Path directory, RaftPeerId self) throws IOException {
        ChecksummedTextFile.write(directory.resolve(FILE), self.toString());
    }

    /** The directories of all clusters that have data below a member's directory. */
    static List<Path> groupsIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var children = Files.list(directory)) {
            return children.filter(each -> Files.exists(each.resolve("current"))).toList();
        }
    }

    static RaftPeer peer(RatisSettings.Peer peer) {
        return peer(RaftPeerId.valueOf(peer.name()), peer.address());
    }

    static RaftPeer peer(RaftPeerId id, String address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address).build();
    }

    private static UUID hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
