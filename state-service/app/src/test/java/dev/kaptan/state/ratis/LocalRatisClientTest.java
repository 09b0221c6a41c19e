package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;

/**
 * Tests the outcome of entries for which the Ratis call throws instead of returning an error reply.
 */
class LocalRatisClientTest {

    private final ProposedEntry entry = new ProposedEntry(new byte[] {1});

    @Test
    void aServerThatIsNotReadyHasAppendedNothing() {
        assertThat(outcomeAfter(new ServerNotReadyException("starting")))
                .isEqualTo(AppendOutcome.NOT_APPENDED);
    }

    @Test
    void aServerThatFailsBeforeItAppendsHasStopped() {
        assertThat(outcomeAfter(new IllegalStateException("broken")))
                .isEqualTo(AppendOutcome.STOPPED);
    }

    @Test
    void aFailureAfterTheAppendLeavesTheOutcomeUncertain() {
        entry.markAppended();
        assertThat(outcomeAfter(new IllegalStateException("broken"))).isEqualTo(AppendOutcome.OPEN);
    }

    private AppendOutcome outcomeAfter(Exception rejection) {
        var calls = new LocalRatisClient(server(rejection), RaftGroupId.randomId());
        return calls.append(entry, ClientId.randomId(), 1).join();
    }

    private static RaftServer server(Exception rejection) {
        var division =
                proxy(
                        rejection,
                        null,
                        RaftServer.Division.class,
                        RaftClientAsynchronousProtocol.class);
        return (RaftServer) proxy(rejection, division, RaftServer.class);
    }

    /** Returns a stub that provides its ID and division and throws on all other calls. */
    private static Object proxy(Exception rejection, Object division, Class<?>... types) {
        return Proxy.newProxyInstance(
                LocalRatisClientTest.class.getClassLoader(),
                types,
                (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "getId" -> RaftPeerId.valueOf("a");
                            case "getDivision" -> division;
                            default -> throw rejection;
                        });
    }
}
