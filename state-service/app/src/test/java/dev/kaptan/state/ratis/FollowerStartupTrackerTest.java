package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;

/** Tests the starting flag sent to a member that Ratis considers caught up. */
class FollowerStartupTrackerTest {

    private static final RaftPeerId PEER = RaftPeerId.valueOf("newcomer");
    private static final long MEMBERS_INDEX = 7;

    /** Otherwise it would start an election although its own log does not list it as a voter. */
    @Test
    void aVoterIsStartingUntilItHasItsConfigurationEntry() {
        assertThat(isStarting(RaftPeerRole.FOLLOWER, MEMBERS_INDEX - 1)).isTrue();
        assertThat(isStarting(RaftPeerRole.FOLLOWER, MEMBERS_INDEX)).isFalse();
    }

    @Test
    void aLearnerIsAlwaysStarting() {
        assertThat(isStarting(RaftPeerRole.LISTENER, MEMBERS_INDEX + 1)).isTrue();
    }

    private static boolean isStarting(RaftPeerRole role, long matchIndex) {
        var conf =
                (RaftConfiguration)
                        Proxy.newProxyInstance(
                                RaftConfiguration.class.getClassLoader(),
                                new Class<?>[] {RaftConfiguration.class},
                                (proxy, method, arguments) ->
                                        switch (method.getName()) {
                                            case "getLogEntryIndex" -> MEMBERS_INDEX;
                                            case "getCurrentPeers" ->
                                                    role == arguments[0]
                                                            ? List.of(peer())
                                                            : List.of();
                                            default -> throw new AssertionError(method);
                                        });
        var division = stub(RaftServer.Division.class, Map.of("getRaftConf", conf));
        var follower = stub(FollowerInfo.class, Map.of("getId", PEER, "getMatchIndex", matchIndex));
        return new FollowerStartupTracker(new RaftGroupView(division), follower).isStarting(false);
    }

    private static RaftPeer peer() {
        return RaftPeer.newBuilder().setId(PEER).build();
    }

    private static <T> T stub(Class<T> type, Map<String, Object> responses) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            var response = responses.get(method.getName());
                            if (response == null) {
                                throw new AssertionError(method);
                            }
                            return response;
                        }));
    }
}
