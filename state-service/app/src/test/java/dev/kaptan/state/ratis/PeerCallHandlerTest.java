package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.protocol.ClientId;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;

class PeerCallHandlerTest {

    /** The disk of this member may be full as well, but the next leader's may not. */
    @Test
    void aMemberWithAFailedLogAllowsANewProposal() {
        var handler = new PeerCallHandler(ofOneThatDoesNotWork());
        var proposal = PeerCallHandler.proposal(ClientId.randomId(), 1, new byte[] {1});
        var answer = handler.answer(PeerCall.PROPOSE, proposal).toCompletableFuture().join();
        assertThat(answer).containsExactly(AppendOutcome.NOT_APPENDED.ordinal());
    }

    /** Nothing else of it may be touched. */
    private static PeerCallHandler.Dependencies ofOneThatDoesNotWork() {
        return (PeerCallHandler.Dependencies)
                Proxy.newProxyInstance(
                        PeerCallHandler.Dependencies.class.getClassLoader(),
                        new Class<?>[] {PeerCallHandler.Dependencies.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("works")) {
                                return false;
                            }
                            throw new AssertionError(method + " was called");
                        });
    }
}
