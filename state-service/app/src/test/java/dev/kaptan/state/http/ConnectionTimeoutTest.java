package dev.kaptan.state.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tests how long the server keeps the connections of slow and idle clients. */
class ConnectionTimeoutTest {

    private final List<Runnable> pendingTasks = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"", "P", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r"})
    void connectionsWithoutAProtocolAreClosed(String begun) {
        assertThat(isClosedAfter(PlaintextProtocolDetector.TIMEOUT_SECONDS, begun)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /metr",
                "GET /metrics HTTP/1.1\r\nHost: x\r\n",
                "POST /metrics HTTP/1.1\r\nContent-Length: 9\r\n\r\nx"
            })
    void connectionsWithAnIncompleteRequestAreClosed(String begun) {
        assertThat(isClosedAfter(Http1Handler.REQUEST_TIMEOUT_SECONDS, begun)).isTrue();
        assertThat(pendingTasks).isEmpty();
    }

    /** Sending bytes one at a time does not extend the timeout. */
    @Test
    void connectionsWithASlowRequestAreClosed() {
        var channel = channel();
        for (int second = 0; second < Http1Handler.REQUEST_TIMEOUT_SECONDS; second++) {
            assertThat(channel.isOpen()).isTrue();
            write(channel, second == 0 ? "GET /" : "x");
            advanceTime(channel, 1);
        }
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void connectionsThatDoNotReadTheResponseAreClosed() {
        var channel = channel();
        write(channel, "GET /health HTTP/1.1\r\nHost: x\r\n\r\n");
        advanceTime(channel, Http1Handler.REQUEST_TIMEOUT_SECONDS);
        assertThat(pendingTasks).hasSize(1);
        assertThat(channel.isOpen()).isTrue();
        advanceTime(channel, Http1Handler.RESPONSE_TIMEOUT_SECONDS);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void rejectsRequestsOverTheConcurrencyLimit() {
        var responses = new ArrayList<EndpointResponse>();
        var endpointExecutor =
                new EndpointExecutor(query -> EndpointResponse.text("yes"), pendingTasks::add);
        for (int i = 0; i < EndpointExecutor.MAX_CONCURRENT_REQUESTS + 1; i++) {
            endpointExecutor.execute("GET", "/", responses::add);
        }
        assertThat(responses).containsExactly(EndpointResponse.BUSY);
        pendingTasks.forEach(Runnable::run);
        assertThat(responses).hasSize(EndpointExecutor.MAX_CONCURRENT_REQUESTS + 1);
        endpointExecutor.execute("GET", "/", responses::add);
        assertThat(responses).hasSize(EndpointExecutor.MAX_CONCURRENT_REQUESTS + 1);
    }

    private boolean isClosedAfter(long seconds, String begun) {
        var channel = channel();
        write(channel, begun);
        advanceTime(channel, seconds - 1);
        assertThat(channel.isOpen()).isTrue();
        advanceTime(channel, 1);
        return !channel.isOpen();
    }

    private EmbeddedChannel channel() {
        var endpointExecutor =
                new EndpointExecutor(query -> EndpointResponse.text("yes"), pendingTasks::add);
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline()
                .addLast(
                        new PlaintextProtocolDetector(
                                new ProtocolPipelineConfigurer(
                                        new StubGrpcConnectionHandler(), endpointExecutor)));
        return channel;
    }

    private static void write(EmbeddedChannel channel, String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    private static void advanceTime(EmbeddedChannel channel, long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
    }
}
