package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import io.grpc.ConnectivityState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

class ReconnectingChannelTest {

    /** Within that minute, gRPC alone would make eight attempts at growing intervals. */
    private static final int ATTEMPTS = 10;

    @Test
    void keepsReconnectingQuicklyWhileCallsFailFast() throws Exception {
        var attempts = new CountDownLatch(ATTEMPTS);
        try (var executor = Executors.newVirtualThreadPerTaskExecutor();
                var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            executor.execute(() -> refuse(server, attempts));
            var uri = URI.create("http://127.0.0.1:" + server.getLocalPort());
            var reconnection =
                    ReconnectingChannel.of(new EtcdEndpoints(List.of(uri), null), executor);
            reconnection.channel().getState(true);
            assertThat(attempts.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(reconnection.shouldWaitForReady()).isFalse();
            reconnection.channel().shutdownNow();
        }
    }

    /** Watches have no deadline, so nothing else would move them to another member. */
    @Test
    @Timeout(25) // Netty's own timeout is 30 seconds
    void skipsAnUnresponsiveAddress() throws Exception {
        var waiting = new ArrayList<Socket>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor();
                var gone = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var other = new LeaderlessEtcdMember()) {
            fillBacklog(gone, waiting);
            var uris = List.of(URI.create("http://127.0.0.1:" + gone.getLocalPort()), other.uri());
            var channel = ReconnectingChannel.of(new EtcdEndpoints(uris, null), executor).channel();
            try {
                Polling.await("the connection")
                        .until(() -> channel.getState(true) == ConnectivityState.READY);
            } finally {
                channel.shutdownNow();
            }
        } finally {
            for (var each : waiting) {
                each.close();
            }
        }
    }

    /** Fills the backlog, so that the kernel drops further connection attempts. */
    private static void fillBacklog(ServerSocket server, List<Socket> waiting) {
        try {
            while (true) {
                waiting.add(new Socket());
                waiting.getLast().connect(server.getLocalSocketAddress(), 300);
            }
        } catch (IOException full) {
            // This was the first attempt to be dropped.
        }
    }

    private static void refuse(ServerSocket server, CountDownLatch attempts) {
        try {
            while (true) {
                server.accept().close();
                attempts.countDown();
            }
        } catch (IOException e) {
            return; // the test is over
        }
    }
}
