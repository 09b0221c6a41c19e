package dev.kaptan.state.grpc;

import dev.kaptan.state.http.EndpointRequest;
import dev.kaptan.state.http.EndpointResponse;
import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** What {@code ClientPortContract} cannot have: a log that fails. */
class StatusEndpointsTest {

    private final StoreStateMachine machine = new StoreStateMachine();
    private final InMemoryLog<List<CommandOutcome>> log =
            new InMemoryLog<>(machine, new InMemoryLog.SimulatedDisk());
    private final StatusEndpoints pages =
            new StatusEndpoints(new StateStore(log, machine, Runnable::run), () -> "");

    @Test
    void aMemberThatCannotReadForAllIsNotHealthy() {
        assertThat(health(Map.of())).isEqualTo(EndpointResponse.text("{\"health\":\"true\",\"reason\":\"\"}"));
        log.close();
        assertThat(health(Map.of()))
                .isEqualTo(
                        EndpointResponse.error(
                                503,
                                "{\"health\":\"false\",\"reason\":\"RANGE ERROR:etcdserver: server"
                                        + " stopped\"}"));
    }

    @Test
    void aMemberThatOnlyReadsForItselfIsHealthyWhereThatIsAskedFor() {
        log.close();
        assertThat(health(Map.of("serializable", List.of("true"))).status()).isEqualTo(200);
        assertThat(health(Map.of("serializable", List.of("1"))).status()).isEqualTo(503);
    }

    @Test
    void aMemberWithAStoppedLogIsNotLive() {
        assertThat(page("/livez")).isEqualTo(EndpointResponse.text("ok\n"));
        log.close();
        var dead =
                "[-]serializable_read failed: this member takes nothing more until it is started"
                        + " again\n";
        assertThat(page("/livez")).isEqualTo(EndpointResponse.error(503, dead));
        assertThat(page("/readyz").content())
                .contains(
                        "[+]data_corruption ok\n",
                        dead,
                        "[-]linearizable_read failed: etcdserver: server stopped\n",
                        "[+]non_learner ok\n");
    }

    private EndpointResponse page(String path) {
        return pages.answer(new EndpointRequest("GET", path, Map.of()));
    }

    private EndpointResponse health(Map<String, List<String>> parameters) {
        return pages.answer(new EndpointRequest("GET", "/health", parameters));
    }
}
