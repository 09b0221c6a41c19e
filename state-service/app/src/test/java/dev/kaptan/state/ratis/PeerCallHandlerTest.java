package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.protocol.ClientId;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;

class PeerCallHandlerTest {

    /** This member's disk may also be full, but the next leader's may have space. */
    @Test
    void aMemberWithAFailedLogAllowsANewProposal() {
        var handler = new PeerCallHandler(failedLogDependencies());
        var proposal = PeerCallHandler.proposal(ClientId.randomId(), 1, new byte[] {1});
        var response = handler.handle(PeerCallType.PROPOSE, proposal).toCompletableFuture().join();
        assertThat(response).containsExactly(AppendOutcome.NOT_APPENDED.ordinal());
    }

    /** Returns a stub of a failed log that allows no other calls. */
    private static PeerCallHandler.Dependencies failedLogDependencies() {
        return (PeerCallHandler.Dependencies)
                Proxy.newProxyInstance(
                        PeerCallHandler.Dependencies.class.getClassLoader(),
                        new Class<?>[] {PeerCallHandler.Dependencies.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("isOperational")) {
                                return false;
                            }
                            throw new AssertionError(method + " was called");
                        });
    }
}
