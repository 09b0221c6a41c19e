package dev.kaptan.api.engine.server.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Watch;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

class HttpWatchWriterTest {

    private final FakeExchange exchange = new FakeExchange("192.0.2.1", Map.of());

    /** A write that the client makes after receiving the headers must appear in its watch. */
    @Test
    void sendsHeadersOnlyOnceTheWatchIsEstablished() throws Exception {
        HttpWatchWriter.write(
                new Watch(
                        "application/json",
                        sink -> {
                            assertThat(exchange.sent).isEmpty();
                            sink.flush();
                        }),
                exchange,
                false);

        assertThat(exchange.sent).containsExactly("");
    }

    @Test
    void sendsEventsOfAnySizeWholeAndInOrder() throws Exception {
        var events = Stream.of(1, 32_766, 32_767, 32_768, 100_000, 2).map("x"::repeat).toList();

        HttpWatchWriter.write(
                new Watch(
                        "application/json",
                        sink -> {
                            for (var event : events) {
                                sink.frame(event.getBytes(StandardCharsets.UTF_8));
                            }
                            sink.flush();
                        }),
                exchange,
                false);

        assertThat(String.join("", exchange.sent).lines()).containsExactlyElementsOf(events);
    }
}
