package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Registers a starting member: asks the leader to add it to the Raft configuration, then announces
 * its name and URLs.
 */
final class MemberRegistrar {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRegistrar.class);
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final RatisSettings settings;
    private final MemberRoster.RosterEntry desired;
    private final ClusterIdentity identity;
    private final RaftGroupView raft;
    private final PeerClient peers;
    private final Supplier<MemberRoster> roster;
    private final MembershipOperations membership;
    private final BiConsumer<RaftPeerId, byte[]> append;

    /** Creates a registrar. {@code append} asks the given leader to append a log entry. */
    MemberRegistrar(
            RatisSettings settings,
            ClusterIdentity identity,
            RaftGroupView raft,
            PeerClient peers,
            Supplier<MemberRoster> roster,
            MembershipOperations membership,
            BiConsumer<RaftPeerId, byte[]> append) {
        this.settings = settings;
        this.desired =
                new MemberRoster.RosterEntry(settings.self(), null, false, settings.clientUrls());
        this.identity = identity;
        this.raft = raft;
        this.peers = peers;
        this.roster = roster;
        this.membership = membership;
        this.append = append;
    }

    /**
     * Retries until registration completes or the member stops. Waiting for a leader may take a
     * long time.
     */
    void register(BooleanSupplier stopped) throws InterruptedException {
        while (!stopped.getAsBoolean()) {
            try {
                if (takeStep()) {
                    return;
                }
            } catch (ReplicatedLogException
                    | MembershipException
                    | ExecutionException
                    | TimeoutException notYet) {
                LOG.debug("this member is not registered yet", notYet);
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Performs the next registration step. Returns true if registration was already complete. */
    private boolean takeStep() throws InterruptedException, ExecutionException, TimeoutException {
        if (!raft.isMember(raft.self())) {
            requestAdmission();
        } else if (!isAnnounced()) {
            announce();
        } else if (!isPeerUrlCurrent()) {
            membership.updatePeerUrl(
                    identity.memberId(raft.self()),
                    settings.peerScheme() + settings.selfPeer().address());
        } else {
            return true;
        }
        return false;
    }

    private boolean isAnnounced() {
        return desired.equals(roster.get().of(raft.self()));
    }

    private void announce() {
        var leader = raft.leader();
        if (leader != null) {
            append.accept(leader, RosterStateMachine.put(raft.self(), desired));
        }
    }

    /**
     * Returns whether the Raft configuration holds this member's configured peer address. Always
     * true in a multi-member cluster.
     */
    private boolean isPeerUrlCurrent() {
        return settings.transport() == null
                || !raft.isSingleMember()
                || settings.selfPeer().address().equals(raft.addressOf(raft.self()));
    }

    private void requestAdmission()
            throws InterruptedException, ExecutionException, TimeoutException {
        for (var other : settings.others()) {
            if (raft.isMember(raft.self()) || !peers.isConnected(other.address())) {
                continue;
            }
            var self = raft.self().toString().getBytes(StandardCharsets.UTF_8);
            PeerResponseCodec.read(
                    peers.call(other.address(), PeerCallType.JOIN, self, ADMISSION_TIMEOUT)
                            .get(ADMISSION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        }
    }
}
