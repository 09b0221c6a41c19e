package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;

import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Determines this member's identity and its initial peers. */
final class MemberBootstrap {

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final byte[] EMPTY_PAYLOAD = {};

    private final RatisSettings settings;
    private final ClusterIdentity identity;
    private final PeerClient peers;

    /**
     * The identity of a starting member.
     *
     * @param group the cluster's initial members; empty if this member joins an existing cluster
     */
    record InitialIdentity(RaftPeerId self, RaftGroup group) {}

    MemberBootstrap(RatisSettings settings, ClusterIdentity identity, PeerClient peers) {
        this.settings = settings;
        this.identity = identity;
        this.peers = peers;
    }

    InitialIdentity start() throws IOException {
        boolean hasLog = hasLog();
        if (!hasLog) {
            requireNoOtherCluster();
        }
        var added = ClusterIdentity.read(settings.directory());
        if (added != null) {
            return joining(added);
        }
        if (!hasLog && settings.joinsExisting()) {
            var self = discoverOwnId();
            ClusterIdentity.write(settings.directory(), self);
            return joining(self);
        }
        var named = RaftPeerId.valueOf(settings.self());
        if (!hasLog) {
            requireNew(named);
        }
        return new InitialIdentity(named, identity.groupOf(settings.members()));
    }

    private InitialIdentity joining(RaftPeerId self) {
        return new InitialIdentity(self, RaftGroup.valueOf(identity.group(), List.of()));
    }

    private boolean hasLog() {
        return Files.isDirectory(
                settings.directory().resolve(identity.group().getUuid().toString()));
    }

    /**
     * Rejects a data directory that was written with a different cluster token. The store would
     * otherwise start up empty.
     */
    private void requireNoOtherCluster() throws IOException {
        for (var other : ClusterIdentity.groupsIn(settings.directory())) {
            throw new ClusterMismatchException(
                    settings.directory()
                            + " has the data of another cluster ("
                            + other.getFileName()
                            + "), not of '"
                            + identity.clusterToken()
                            + "' ("
                            + identity.group().getUuid()
                            + "): use its original token, or another data-dir");
        }
    }

    /**
     * Looks up this member's ID by peer address in the other members' member lists, as etcd does.
     * Accepts only a list that a quorum has confirmed, because a stale list may lack this member or
     * still name the member that it replaces.
     */
    private RaftPeerId discoverOwnId() throws IOException {
        var address = settings.selfPeer().address();
        var deadline = Deadline.in(JOIN_TIMEOUT);
        boolean responded = false;
        while (!deadline.isExpired()) {
            for (var other : settings.others()) {
                var reported = fetchMembers(other);
                if (reported != null && reported.current()) {
                    return find(reported.members(), address);
                }
                responded |= reported != null;
            }
            pause();
        }
        throw new JoinRejectedException(
                responded
                        ? "none of the members " + settings.others() + " is a leader with a quorum"
                        : "none of the members "
                                + settings.others()
                                + " responds; start one of them first");
    }

    private static RaftPeerId find(List<MemberList.ReportedMember> seen, String address)
            throws JoinRejectedException {
        var own =
                seen.stream()
                        .filter(each -> each.address().equals(address))
                        .findFirst()
                        .orElseThrow(() ->
                                new JoinRejectedException(
                                        "no member with the peer address "
                                                + address
                                                + " was added; run: etcdctl member add NAME"
                                                + " --peer-urls=http://"
                                                + address));
        if (own.inRaftConfiguration()) {
            throw dataLostError(address);
        }
        return own.peer();
    }

    /**
     * Fails if this member has run before but lost its log, because it could then contradict its
     * earlier votes and acknowledgements.
     */
    private void requireNew(RaftPeerId self) throws IOException {
        for (var other : settings.others()) {
            var reported = fetchMembers(other);
            if (reported != null
                    && reported.members().stream()
                            .anyMatch(each -> each.peer().equals(self) && each.started())) {
                throw dataLostError(settings.selfPeer().address());
            }
        }
    }

    private static JoinRejectedException dataLostError(String address) {
        return new JoinRejectedException(
                "the cluster has a member with the peer address "
                        + address
                        + " already, but its data is not here: remove that member (etcdctl member"
                        + " remove), add it again and start with initial-cluster-state=existing");
    }

    /** Returns the peer's member list, or null if it does not respond. */
    private MemberList.@Nullable ReportedMembers fetchMembers(RatisSettings.Peer other)
            throws IOException {
        try {
            var response =
                    peers.call(other.address(), PeerCallType.MEMBERS, EMPTY_PAYLOAD, PROBE_TIMEOUT)
                            .get(PROBE_TIMEOUT.toMillis() + 500, TimeUnit.MILLISECONDS);
            return MemberList.read(PeerResponseCodec.read(response));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StatusRuntimeException rejected
                    && rejected.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
                throw new JoinRejectedException(
                        other.address()
                                + " belongs to another cluster ("
                                + rejected.getStatus().getDescription()
                                + "); use the cluster-token and peers of the same cluster");
            }
            return null;
        } catch (TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting", e);
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting", e);
        }
    }
}
