package dev.kaptan.cluster.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.service.Cleanups;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

class ReplicaElectionTest {
    private final List<String> served = new ArrayList<>();

    private void send(ReplicaElection replica, String method) {
        replica.fence(
                new ApiRequest(method, null, null, "", "", "", null, null),
                () -> {
                    served.add(method);
                    return null;
                });
    }

    @Test
    void theFenceLetsOnlyTheLeaderWrite() throws InterruptedException {
        try (var cluster = KaptanCluster.builder().enableOnly().start();
                var stop = new Cleanups()) {
            var leader = new ReplicaElection(cluster.client(), Clock.systemUTC());
            var standby = new ReplicaElection(cluster.client(), Clock.systemUTC());
            try (var term = new Cleanups()) {
                leader.start(term);
                standby.start(stop);
                send(leader, "POST");
                send(standby, "GET");
                assertThatThrownBy(() -> send(standby, "PUT"))
                        .hasMessageContaining("not the leader");
            }
            assertThatThrownBy(() -> send(leader, "PATCH")).hasMessageContaining("not the leader");
            assertThat(served).containsExactly("POST", "GET");
        }
    }
}
