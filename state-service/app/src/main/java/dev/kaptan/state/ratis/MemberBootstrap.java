package dev.kaptan.state.ratis;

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

/** Determines this member's identity and its first peers. */
final class MemberBootstrap {

    private static final Duration JOIN_PATIENCE = Duration.ofSeconds(30);
    private static final Duration PROBE = Duration.ofSeconds(2);
    private static final byte[] NOTHING = {};

    private final RatisSettings settings;
    private final ClusterIdentity identity;
    private final PeerClient peers;

    /**
     * The identity of a starting member.
     *
     * @param group the first members; empty for a member that joins later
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
            requireNoOther();
        }
        var added = ClusterIdentity.read(settings.directory());
        if (added != null) {
            return joining(added);
        }
        if (!hasLog && settings.joins()) {
            var self = whoAmI();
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

    /** With another token everything would be there still, and the store would seem empty. */
    private void requireNoOther() throws IOException {
        for (var other : ClusterIdentity.groupsIn(settings.directory())) {
            throw new ClusterMismatchException(
                    settings.directory()
                            + " has the data of another cluster ("
                            + other.getFileName()
                            + "), not of '"
                            + identity.clusterToken()
                            + "' ("
                            + identity.group().getUuid()
                            + "): give the token that it began with, or another data-dir");
        }
    }

    /**
     * Asks the members for this member's id by its peer address, as etcd does. Requires a majority:
     * a member that has just started may not know this one yet, or still know its predecessor.
     */
    private RaftPeerId whoAmI() throws IOException {
        var address = settings.own().address();
        var deadline = Deadline.in(JOIN_PATIENCE);
        boolean answered = false;
        while (!deadline.over()) {
            for (var other : settings.others()) {
                var told = ask(other);
                if (told != null && told.current()) {
                    return find(told.members(), address);
                }
                answered |= told != null;
            }
            pause();
        }
        throw new JoinRejectedException(
                answered
                        ? "none of the members " + settings.others() + " leads a majority"
                        : "none of the members "
                                + settings.others()
                                + " answers; start one of them first");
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
        if (own.taking()) {
            throw lostItsData(address);
        }
        return own.peer();
    }

    /**
     * Refuses a member that lost its log. It has forgotten its votes and acknowledgements, and as a
     * new member it could contradict both.
     */
    private void requireNew(RaftPeerId self) throws IOException {
        for (var other : settings.others()) {
            var told = ask(other);
            if (told != null
                    && told.members().stream()
                            .anyMatch(each -> each.peer().equals(self) && each.started())) {
                throw lostItsData(settings.own().address());
            }
        }
    }

    private static JoinRejectedException lostItsData(String address) {
        return new JoinRejectedException(
                "the cluster has a member with the peer address "
                        + address
                        + " already, whose data is not here: remove that member (etcdctl member"
                        + " remove), add it anew and start with initial-cluster-state=existing");
    }

    /** Null where it does not answer. */
    private MemberList.@Nullable ReportedMembers ask(RatisSettings.Peer other) throws IOException {
        try {
            var answer =
                    peers.call(other.address(), PeerCall.MEMBERS, NOTHING, PROBE)
                            .get(PROBE.toMillis() + 500, TimeUnit.MILLISECONDS);
            return MemberList.read(PeerResponseCodec.read(answer));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StatusRuntimeException refused
                    && refused.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
                throw new JoinRejectedException(
                        other.address()
                                + " belongs to another cluster ("
                                + refused.getStatus().getDescription()
                                + "); give the cluster-token and the peers of one cluster");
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
