package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.http.EndpointRequest;
import dev.kaptan.state.http.EndpointResponse;
import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/**
 * Tests the status endpoints with a failing log, which {@code ClientPortContract} cannot simulate.
 */
class StatusEndpointsTest {

    private final StoreStateMachine host = new StoreStateMachine();
    private final InMemoryLog<List<CommandOutcome>> log =
            new InMemoryLog<>(host, new InMemoryLog.SimulatedDisk());
    private final StatusEndpoints pages =
            new StatusEndpoints(new StateStore(log, host, Runnable::run), () -> "");

    @Test
    void isUnhealthyWhenLinearizableReadsFail() {
        assertThat(health(Map.of()))
                .isEqualTo(EndpointResponse.text("{\"health\":\"true\",\"reason\":\"\"}"));
        log.close();
        assertThat(health(Map.of()))
                .isEqualTo(
                        EndpointResponse.error(
                                503,
                                "{\"health\":\"false\",\"reason\":\"RANGE ERROR:etcdserver: server"
                                        + " stopped\"}"));
    }

    @Test
    void isHealthyWithOnlyLocalReadsIfSerializableIsRequested() {
        log.close();
        assertThat(health(Map.of("serializable", List.of("true"))).status()).isEqualTo(200);
        assertThat(health(Map.of("serializable", List.of("1"))).status()).isEqualTo(503);
    }

    @Test
    void aMemberWithAStoppedLogIsNotLive() {
        assertThat(get("/livez")).isEqualTo(EndpointResponse.text("ok\n"));
        log.close();
        var dead =
                "[-]serializable_read failed: this member cannot accept requests until it is"
                        + " restarted\n";
        assertThat(get("/livez")).isEqualTo(EndpointResponse.error(503, dead));
        assertThat(get("/readyz").content())
                .contains(
                        "[+]data_corruption ok\n",
                        dead,
                        "[-]linearizable_read failed: etcdserver: server stopped\n",
                        "[+]non_learner ok\n");
    }

    private EndpointResponse get(String path) {
        return pages.handle(new EndpointRequest("GET", path, Map.of()));
    }

    private EndpointResponse health(Map<String, List<String>> parameters) {
        return pages.handle(new EndpointRequest("GET", "/health", parameters));
    }
}
