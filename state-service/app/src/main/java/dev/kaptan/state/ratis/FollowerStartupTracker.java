package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Computes the "starting" flag that the leader sends to a follower. A starting follower neither
 * votes nor starts elections. Learners are always starting; voters are starting until they have the
 * current configuration entry. A follower that has started ignores the flag.
 *
 * <p>This replaces Ratis' own logic, which has three bugs. First, a promoted learner cannot vote
 * until the leader changes (LeaderStateImpl.checkStaging). Second, a new leader tells learners that
 * they have started. Third, a new voter counts as started before its own log lists it as a voter.
 * In the last two cases, a member that loses its leader starts an election, finds that it is not a
 * voter, and shuts down.
 */
final class FollowerStartupTracker {

    private static final Method CATCH_UP = method("catchUp");

    private final RaftGroupView raft;
    private final FollowerInfo follower;
    private final RaftPeerId peer;

    FollowerStartupTracker(RaftGroupView raft, FollowerInfo follower) {
        this.raft = raft;
        this.follower = follower;
        this.peer = follower.getId();
    }

    /** Returns whether the follower is still starting, given the value that Ratis would send. */
    boolean isStarting(boolean ratisDecision) {
        boolean learner = raft.isLearner(peer);
        if (!ratisDecision) {
            return learner || !hasCurrentConfiguration();
        }
        boolean promoted = raft.isConfigurationStable() && raft.isVoter(peer);
        if (learner || promoted) {
            // Mark the member as caught up; otherwise Ratis drops it when another new member fails
            // to join.
            catchUp();
        }
        return !promoted;
    }

    private boolean hasCurrentConfiguration() {
        return follower.getMatchIndex() >= raft.configurationIndex();
    }

    private void catchUp() {
        try {
            CATCH_UP.invoke(follower);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Uses reflection because Ratis has no public API for this. */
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
