package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** grpc-java's client and server talk through the proxy. */
@Timeout(120)
class ProxyGrpcTest {

    private static final MethodDescriptor.Marshaller<String> TEXT =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(String value) {
                    return new ByteArrayInputStream(value.getBytes(UTF_8));
                }

                @Override
                public String parse(InputStream stream) {
                    try {
                        return new String(stream.readAllBytes(), UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private static final MethodDescriptor<String, String> ECHO =
            MethodDescriptor.newBuilder(TEXT, TEXT)
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName("test.Echo/Echo")
                    .build();

    private static final Metadata.Key<byte[]> DETAIL =
            Metadata.Key.of("detail-bin", Metadata.BINARY_BYTE_MARSHALLER);

    @AutoClose private final ProxyFixture proxy = new ProxyFixture();
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        server = serve(InsecureServerCredentials.create());
        proxy.forwardTo(server.getPort(), BackendProtocol.ofAppProtocol("kubernetes.io/h2c"));
        channel = connect(proxy.port, InsecureChannelCredentials.create());
    }

    private Server serve(ServerCredentials credentials) throws IOException {
        var started =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
                        .maxConcurrentCallsPerConnection(100)
                        .addService(
                                ServerServiceDefinition.builder("test.Echo")
                                        .addMethod(
                                                ECHO,
                                                ServerCalls.asyncBidiStreamingCall(this::echo))
                                        .build())
                        .build()
                        .start();
        proxy.closeLater(started::shutdownNow);
        return started;
    }

    private ManagedChannel connect(int port, ChannelCredentials credentials) {
        var opened =
                NettyChannelBuilder.forAddress("127.0.0.1", port, credentials)
                        .flowControlWindow(1 << 20)
                        .build();
        proxy.closeLater(opened::shutdownNow);
        return opened;
    }

    /** Echoes each message, and ends the call with an error at "fail". */
    private StreamObserver<String> echo(StreamObserver<String> responses) {
        return new StreamObserver<>() {
            @Override
            public void onNext(String message) {
                if (message.equals("fail")) {
                    var trailers = new Metadata();
                    trailers.put(DETAIL, new byte[] {0, -1});
                    responses.onError(
                            Status.NOT_FOUND.withDescription("no ü").asException(trailers));
                } else {
                    responses.onNext(message);
                }
            }

            @Override
            public void onError(Throwable cause) {
                cancelled.countDown();
            }

            @Override
            public void onCompleted() {
                responses.onCompleted();
            }
        };
    }

    private BlockingClientCall<String, String> call() {
        return ClientCalls.blockingBidiStreamingCall(channel, ECHO, CallOptions.DEFAULT);
    }

    private static void exchange(BlockingClientCall<String, String> call, String message)
            throws Exception {
        call.write(message);
        assertThat(call.read()).isEqualTo(message);
    }

    private static void assertEndsWith(Status.Code code, BlockingClientCall<String, String> call) {
        assertThatThrownBy(call::read)
                .isInstanceOfSatisfying(
                        StatusException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(code));
    }

    @Test
    void messagesStreamInBothDirections() throws Exception {
        var call = call();
        for (int size : new int[] {0, 1, 20_000, 3_000_000, 1}) {
            exchange(call, "x".repeat(size));
        }
        call.halfClose();
        assertThat(call.read()).isNull();
    }

    /** Without an earlier message, the status is in the only HEADERS frame. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStatusArrivesWithItsTrailers(int earlierMessages) throws Exception {
        var call = call();
        for (int i = 0; i < earlierMessages; i++) {
            exchange(call, "first");
        }
        call.write("fail");
        assertThatThrownBy(call::read)
                .hasMessage("NOT_FOUND: no ü")
                .isInstanceOfSatisfying(
                        StatusException.class,
                        e -> assertThat(e.getTrailers().get(DETAIL)).containsExactly(0, -1));
        exchange(call(), "again");
    }

    @Test
    void aCancellationReachesTheServerAndSparesOtherCalls() throws Exception {
        var other = call();
        exchange(other, "a");
        for (int i = 0; i < 250; i++) {
            var call = call();
            exchange(call, "b");
            call.cancel("enough", null);
        }
        cancelled.await();
        exchange(other, "c");
    }

    @Test
    void callsBeyondThePodsLimitUseFurtherConnections() throws Exception {
        var calls = Stream.generate(this::call).limit(350).toList();
        for (var call : calls) {
            exchange(call, "a");
        }
    }

    @Test
    void aCallThatIsNotReadDoesNotStallOthers() throws Exception {
        var unread = call();
        var message = "x".repeat(100_000);
        for (int i = 0; i < 40; i++) {
            unread.write(message);
        }
        for (int i = 0; i < 20; i++) {
            exchange(call(), message);
        }
        for (int i = 0; i < 40; i++) {
            assertThat(unread.read()).isEqualTo(message);
        }
    }

    @Test
    void aServerThatDiesEndsItsCallsAndANewOneTakesOver() throws Exception {
        var call = call();
        exchange(call, "a");
        server.shutdownNow().awaitTermination();
        assertThatThrownBy(call::read).isInstanceOf(StatusException.class);
        assertEndsWith(Status.Code.UNAVAILABLE, call());
        proxy.forwardTo(serve(InsecureServerCredentials.create()).getPort(), BackendProtocol.H2C);
        exchange(call(), "b");
    }

    @Test
    void theProxysOwnErrorsBecomeStatusCodes() {
        proxy.endpoint = null;
        assertEndsWith(Status.Code.UNAVAILABLE, call());
        proxy.router = request -> new RoutingDecision.Reject(404, "no route");
        assertEndsWith(Status.Code.UNIMPLEMENTED, call());
    }

    @Test
    void bothHopsCanUseTls() throws Exception {
        var keys = TestCertificates.always(TestCertificates.create("grpc", "EC", "ip:127.0.0.1"));
        proxy.forwardTo(
                serve(TlsServerCredentials.newBuilder().keyManager(keys).build()).getPort(),
                BackendProtocol.H2);
        channel =
                connect(
                        proxy.securePort(keys),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(
                                        InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                                .build());
        exchange(call(), "x".repeat(200_000));
    }
}
