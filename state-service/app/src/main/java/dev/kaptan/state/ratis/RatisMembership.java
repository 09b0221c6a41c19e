package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipException.Reason;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Forwards membership changes to the leader, and executes them if this member is the leader. */
final class RatisMembership implements MembershipOperations {

    private static final int ADD = 1;
    private static final int PROMOTE = 2;
    private static final int REMOVE = 3;
    private static final int UPDATE = 4;

    private static final Logger LOG = LoggerFactory.getLogger(RatisMembership.class);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long to wait until this member applies a membership change. A removed member may never
     * receive the change.
     */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    private final LeaderClient leaderClient;
    private final MembershipCoordinator coordinator;
    private final RaftGroupView raft;
    private final Supplier<MemberList> members;
    private final Consumer<Deadline> barrier;
    private final Duration timeout;

    /**
     * Creates the operations. {@code barrier} blocks until this member has caught up with the
     * leader.
     */
    RatisMembership(
            LeaderClient leaderClient,
            MembershipCoordinator coordinator,
            RaftGroupView raft,
            Supplier<MemberList> members,
            Consumer<Deadline> barrier,
            Duration timeout) {
        this.leaderClient = leaderClient;
        this.coordinator = coordinator;
        this.raft = raft;
        this.members = members;
        this.barrier = barrier;
        this.timeout = timeout;
    }

    @Override
    public LogStatus.Member add(String peerUrl, boolean learner) {
        PeerUrlParser.address(peerUrl);
        var out = newRequest(ADD);
        out.text(peerUrl);
        out.flag(learner);
        long id = send(out).number();
        return new LogStatus.Member(id, null, peerUrl, List.of(), learner);
    }

    @Override
    public void promote(long id) {
        send(newRequest(PROMOTE, id));
    }

    @Override
    public void remove(long id) {
        send(newRequest(REMOVE, id));
    }

    @Override
    public void updatePeerUrl(long id, String peerUrl) {
        PeerUrlParser.address(peerUrl);
        var out = newRequest(UPDATE, id);
        out.text(peerUrl);
        send(out);
    }

    @Override
    public void transferLeadership(long id) {
        if (!raft.isLeaderReady()) {
            throw new MembershipException(Reason.NOT_LEADER, "this member is not the leader");
        }
        var target =
                members.get().known().stream()
                        .filter(each -> each.member().id() == id && raft.isVoter(each.peer()))
                        .findFirst()
                        .orElseThrow(() ->
                                new MembershipException(
                                        Reason.BAD_TRANSFEREE,
                                        "the target is not a voting member"));
        coordinator.transfer(target.peer(), TRANSFER_TIMEOUT);
    }

    /** Executes a membership change request on the leader. */
    byte[] execute(byte[] request) {
        var in = new BytesReader(request);
        var out = new BytesWriter(16);
        switch (in.tag()) {
            case ADD -> out.number(coordinator.add(in.text(), in.flag()));
            case PROMOTE -> coordinator.promote(in.number());
            case REMOVE -> coordinator.remove(in.number());
            case UPDATE -> coordinator.updatePeerUrl(in.number(), in.text());
            default -> throw new IllegalArgumentException("unknown membership change type");
        }
        return out.toByteArray();
    }

    private BytesReader send(BytesWriter request) {
        var response =
                leaderClient.callAtMostOnce(
                        PeerCallType.CHANGE, request.toByteArray(), Deadline.in(timeout));
        catchUp();
        return response;
    }

    /** Waits until this member has applied the membership change that was just made. */
    private void catchUp() {
        try {
            barrier.accept(Deadline.in(CATCH_UP_TIMEOUT));
        } catch (ReplicatedLogException e) {
            LOG.debug(
                    "the membership was changed, but this member has not applied the change yet",
                    e);
        }
    }

    private static BytesWriter newRequest(int kind) {
        var out = new BytesWriter(64);
        out.tag(kind);
        return out;
    }

    private static BytesWriter newRequest(int kind, long id) {
        var out = newRequest(kind);
        out.number(id);
        return out;
    }
}
