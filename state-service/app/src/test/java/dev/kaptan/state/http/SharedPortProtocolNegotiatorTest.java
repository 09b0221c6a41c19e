package dev.kaptan.state.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.etcd.api.HealthCheckRequest;
import dev.kaptan.etcd.api.HealthCheckResponse;
import dev.kaptan.etcd.api.HealthGrpc;
import dev.kaptan.state.TestPki;
import dev.kaptan.state.node.TestStateNode;

import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.Channel;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Checks the grpc-netty internals that this package uses: a gRPC connection has the same handlers
 * on the shared port as on a dedicated port.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedPortProtocolNegotiatorTest {

    private TestPki pki;

    @BeforeAll
    void issue(@TempDir Path directory) throws Exception {
        pki = new TestPki(directory);
    }

    @Test
    void aPlaintextConnectionHasTheUsualHandlers() throws Exception {
        var ours = call(null, true, InsecureChannelCredentials.create());
        assertThat(ours).isEqualTo(call(null, false, InsecureChannelCredentials.create()));
        assertThat(ours.handlers()).first().asString().contains("NettyServerHandler");
        assertThat(ours.peer()).isNull();
    }

    @Test
    void aTlsConnectionHasTheUsualHandlers() throws Exception {
        var tls =
                GrpcSslContexts.forServer(
                                pki.file("server.crt").toFile(), pki.file("server.key").toFile())
                        .trustManager(pki.file("ca.crt").toFile())
                        .clientAuth(ClientAuth.REQUIRE)
                        .build();
        var client = TestStateNode.trustAndIdentity(pki);
        var ours = call(tls, true, client);
        assertThat(ours).isEqualTo(call(tls, false, client));
        assertThat(ours.handlers()).first().asString().contains("SslHandler");
        assertThat(ours.peer()).isEqualTo("CN=client");
    }

    @Test
    void aTlsConnectionWithoutAClientCertificateHasTheUsualHandlers() throws Exception {
        var tls =
                GrpcSslContexts.forServer(
                                pki.file("server.crt").toFile(), pki.file("server.key").toFile())
                        .build();
        var ours = call(tls, true, TestStateNode.trustAndIdentity(pki));
        assertThat(ours).isEqualTo(call(tls, false, TestStateNode.trustAndIdentity(pki)));
        assertThat(ours.handlers()).first().asString().contains("SslHandler");
        assertThat(ours.peer()).isNull();
    }

    /** The state of a connection after a call. */
    private record ConnectionState(
            List<String> handlers, boolean knowsAddresses, @Nullable String peer) {}

    private static ConnectionState call(
            @Nullable SslContext tls, boolean shared, ChannelCredentials credentials)
            throws Exception {
        var accepted = new ConcurrentLinkedQueue<Channel>();
        var attributeRecorder = new AtomicReference<Attributes>();
        var loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        var builder =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .bossEventLoopGroup(loops)
                        .workerEventLoopGroup(loops)
                        .channelFactory(() -> new RecordingServerChannel(accepted))
                        .addTransportFilter(new AttributeRecorder(attributeRecorder))
                        .addService(new StubHealthService());
        if (shared) {
            builder.protocolNegotiator(
                    new SharedPortProtocolNegotiator(
                            tls, query -> EndpointResponse.notFound(), Runnable::run));
        } else if (tls != null) {
            builder.sslContext(tls);
        }
        var server = builder.build().start();
        var channel = Grpc.newChannelBuilder("127.0.0.1:" + server.getPort(), credentials).build();
        try {
            var response =
                    HealthGrpc.newBlockingStub(channel)
                            .check(HealthCheckRequest.getDefaultInstance());
            assertThat(response.getStatus()).isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
            return connection(accepted.element(), attributeRecorder.get());
        } finally {
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
            loops.shutdownGracefully();
        }
    }

    private static ConnectionState connection(Channel accepted, Attributes attributes) {
        return new ConnectionState(
                accepted.pipeline().toMap().values().stream()
                        .map(handler -> handler.getClass().getName())
                        .toList(),
                accepted.remoteAddress().equals(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                        && accepted.localAddress()
                                .equals(attributes.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)),
                peer(attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
    }

    private static @Nullable String peer(@Nullable SSLSession session) {
        try {
            return session == null ? null : session.getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException showedNothing) {
            return null;
        }
    }

    private static final class RecordingServerChannel extends NioServerSocketChannel {
        private final ConcurrentLinkedQueue<Channel> accepted;

        RecordingServerChannel(ConcurrentLinkedQueue<Channel> accepted) {
            this.accepted = accepted;
        }

        @Override
        protected int doReadMessages(List<Object> children) throws Exception {
            int count = super.doReadMessages(children);
            children.forEach(child -> accepted.add((Channel) child));
            return count;
        }
    }

    private static final class AttributeRecorder extends ServerTransportFilter {
        private final AtomicReference<Attributes> seen;

        AttributeRecorder(AtomicReference<Attributes> seen) {
            this.seen = seen;
        }

        @Override
        public Attributes transportReady(Attributes attributes) {
            seen.set(attributes);
            return attributes;
        }
    }

    private static final class StubHealthService extends HealthGrpc.HealthImplBase {
        @Override
        public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> client) {
            client.onNext(
                    HealthCheckResponse.newBuilder()
                            .setStatus(HealthCheckResponse.ServingStatus.SERVING)
                            .build());
            client.onCompleted();
        }
    }
}
