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
 * Derives the IDs of the cluster and its members, for Ratis and for etcd clients.
 *
 * <p>An initial member's Ratis ID is its name, and its etcd ID is a hash of the cluster token and
 * that name. A member added later has a random ID, which it stores in its data directory, so a
 * replacement with the same name gets a different ID.
 */
record ClusterIdentity(String clusterToken) {

    private static final String ADDED_PREFIX = "#";
    private static final String FILE = "member";

    RaftGroupId group() {
        return RaftGroupId.valueOf(hash(clusterToken));
    }

    long clusterId() {
        return hash(clusterToken).getMostSignificantBits();
    }

    /** Returns the etcd member ID, which is stable and in practice never 0. */
    long memberId(RaftPeerId peer) {
        var text = peer.toString();
        return text.startsWith(ADDED_PREFIX)
                ? Long.parseUnsignedLong(text.substring(ADDED_PREFIX.length()), 16)
                : hash(clusterToken + "/" + text).getMostSignificantBits();
    }

    /** Returns the Ratis peer ID of a member that was added to a running cluster. */
    static RaftPeerId addedPeerId(long memberId) {
        return RaftPeerId.valueOf(ADDED_PREFIX + "%016x".formatted(memberId));
    }

    RaftGroup groupOf(List<RatisSettings.Peer> members) {
        return RaftGroup.valueOf(group(), members.stream().map(ClusterIdentity::peer).toList());
    }

    /**
     * Reads this member's stored peer ID. Returns null for an initial member, which stores none.
     */
    static @Nullable RaftPeerId read(Path directory) throws IOException {
        var file = directory.resolve(FILE);
        return Files.exists(file) ? RaftPeerId.valueOf(ChecksummedTextFile.read(file)) : null;
    }

    static void write(Path directory, RaftPeerId self) throws IOException {
        ChecksummedTextFile.write(directory.resolve(FILE), self.toString());
    }

    /** Returns the Raft group directories, one per cluster, in a member's data directory. */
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
