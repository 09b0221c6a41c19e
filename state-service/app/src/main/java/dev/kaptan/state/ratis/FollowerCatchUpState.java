package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Decides whether the leader tells a follower that it is still starting. A starting follower
 * neither votes nor calls elections. Learners are always starting; voters are until they have the
 * entry with the current members. A follower that has started ignores the flag.
 *
 * <p>Ratis' own decision has three faults. A promoted learner stays without a vote until another
 * member leads, because only new voters count as caught up (LeaderStateImpl.checkStaging). A new
 * leader tells learners that they have started; a learner that then misses its leader calls an
 * election, finds that it is no voter, and shuts down. A new voter counts as caught up before its
 * own log says that it is a voter, with the same result.
 */
final class FollowerCatchUpState {

    private static final Method CATCH_UP = method("catchUp");

    private final RaftGroupView raft;
    private final FollowerInfo follower;
    private final RaftPeerId peer;

    FollowerCatchUpState(RaftGroupView raft, FollowerInfo follower) {
        this.raft = raft;
        this.follower = follower;
        this.peer = follower.getId();
    }

    /**
     * @param toldByRatis what Ratis alone would tell the follower
     */
    boolean starting(boolean toldByRatis) {
        boolean learner = raft.isLearner(peer);
        if (!toldByRatis) {
            return learner || !knowsWhereItStands();
        }
        boolean promoted = raft.isSettled() && raft.isVoter(peer);
        if (learner || promoted) {
            // One that does not count as caught up is forgotten when another newcomer fails.
            catchUp();
        }
        return !promoted;
    }

    private boolean knowsWhereItStands() {
        return follower.getMatchIndex() >= raft.membersIndex();
    }

    private void catchUp() {
        try {
            CATCH_UP.invoke(follower);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }

    /** There is no public way to it. */
    private static Method method(String name) {
        try {
            var found =
                    Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl")
                            .getDeclaredMethod(name);
            found.setAccessible(true);
            return found;
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }
}
