package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grpc.Server;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

@Timeout(60)
class LazyPortTest {

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    @Test
    void servesTheConnectionThatStartsTheServer() throws Exception {
        var server = new CompletableFuture<Server>();
        try (var port = new LazyPort(loopback(0))) {
            port.onFirstConnection(builder -> server.complete(builder.build().start()));
            Thread.sleep(100);
            assertThat(server).isNotDone();

            try (var client = new Socket("127.0.0.1", port.port())) {
                var frameHeader = client.getInputStream().readNBytes(4);
                assertThat(frameHeader[3]).as("HTTP/2's SETTINGS frame").isEqualTo((byte) 4);
            }
            server.get().shutdownNow();
        }
    }

    @Test
    void holdsItsPortUntilItIsClosed() throws Exception {
        InetSocketAddress address;
        try (var port = new LazyPort(loopback(0))) {
            port.onFirstConnection(builder -> {});
            address = loopback(port.port());
            assertThatIOException()
                    .isThrownBy(() -> new LazyPort(address))
                    .withCauseInstanceOf(BindException.class);
        }
        new LazyPort(address).close();
    }
}
