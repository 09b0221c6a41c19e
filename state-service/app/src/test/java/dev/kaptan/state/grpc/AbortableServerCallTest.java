package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.SnapshotRequest;
import dev.kaptan.etcd.api.SnapshotResponse;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Tests when streams that require a leader are ended, and what their handlers observe. */
class AbortableServerCallTest {

    private final AtomicLong leader = new AtomicLong(1);
    private final RequireLeaderInterceptor requiredLeader =
            new RequireLeaderInterceptor(leader::get);
    private final EndlessStreamService endless = new EndlessStreamService();
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        server =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .directExecutor()
                        .intercept(requiredLeader)
                        .addService(endless)
                        .build()
                        .start();
        channel =
                ManagedChannelBuilder.forAddress("127.0.0.1", server.getPort())
                        .usePlaintext()
                        .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void endsAStreamOnlyAfterThreeConsecutiveChecksWithoutALeader() throws Exception {
        var client = open();
        var stream = endless.started();
        leader.set(0);
        requiredLeader.check();
        requiredLeader.check();
        leader.set(2);
        requiredLeader.check();
        leader.set(0);
        requiredLeader.check();
        requiredLeader.check();
        assertThat(stream.context().isCancelled()).isFalse();
        requiredLeader.check();
        assertThat(stream.context().isCancelled()).isTrue();
        assertThat(endless.cancelled).hasValue(1);
        client.startReading();
        RequireLeaderChannels.assertEndsWithNoLeader(client.end());
    }

    @Test
    void handlerSeesTheAbortImmediatelyEvenIfTheClientIsNotReading() throws Exception {
        var client = open();
        var stream = endless.started();
        while (stream.client().isReady()) {
            stream.client().onNext(CHUNK);
        }
        end();
        assertThat(endless.cancelled).hasValue(1);
        assertThat(stream.client().isCancelled()).isTrue();
        stream.client().onNext(CHUNK);
        stream.client().onCompleted();
        end();
        assertThat(endless.cancelled).as("it is told once").hasValue(1);
        client.startReading();
        RequireLeaderChannels.assertEndsWithNoLeader(client.end());
    }

    @Test
    void stopsTrackingAFinishedStream() throws Exception {
        var client = open();
        var stream = endless.started();
        stream.client().onCompleted();
        client.startReading();
        client.end().get(60, TimeUnit.SECONDS);
        end();
        assertThat(endless.cancelled).hasValue(0);
    }

    private void end() {
        leader.set(0);
        for (int sync = 0; sync < 3; sync++) {
            requiredLeader.check();
        }
    }

    private PausedStreamClient<SnapshotRequest, SnapshotResponse> open() {
        var client = new PausedStreamClient<SnapshotRequest, SnapshotResponse>();
        MaintenanceGrpc.newStub(RequireLeaderChannels.wrap(channel))
                .snapshot(SnapshotRequest.getDefaultInstance(), client);
        return client;
    }

    private static final SnapshotResponse CHUNK =
            SnapshotResponse.newBuilder().setBlob(ByteString.copyFrom(new byte[10_000])).build();

    /** The context and response observer that a handler receives. */
    private record StartedCall(
            Context context, ServerCallStreamObserver<SnapshotResponse> client) {}

    /** A service whose stream the test controls. */
    private static final class EndlessStreamService extends MaintenanceGrpc.MaintenanceImplBase {

        private final AtomicInteger cancelled = new AtomicInteger();
        private final CompletableFuture<StartedCall> started = new CompletableFuture<>();

        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> client) {
            var call = (ServerCallStreamObserver<SnapshotResponse>) client;
            call.setOnCancelHandler(cancelled::incrementAndGet);
            started.complete(new StartedCall(Context.current(), call));
        }

        StartedCall started() throws Exception {
            return started.get(60, TimeUnit.SECONDS);
        }
    }
}
