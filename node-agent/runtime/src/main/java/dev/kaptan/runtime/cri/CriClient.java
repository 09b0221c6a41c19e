package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Containerd;
import dev.kaptan.cri.api.Containerd.SubscribeRequest;
import dev.kaptan.cri.api.ContainerdContent.ReadContentRequest;
import dev.kaptan.cri.api.ContainerdContent.ReadContentResponse;
import dev.kaptan.cri.api.ContainerdImages.GetImageRequest;
import dev.kaptan.cri.api.ContentGrpc;
import dev.kaptan.cri.api.Cri;
import dev.kaptan.cri.api.Cri.VersionRequest;
import dev.kaptan.cri.api.Cri.VersionResponse;
import dev.kaptan.cri.api.EventsGrpc;
import dev.kaptan.cri.api.ImageServiceGrpc;
import dev.kaptan.cri.api.ImageServiceGrpc.ImageServiceBlockingStub;
import dev.kaptan.cri.api.ImagesGrpc;
import dev.kaptan.cri.api.RuntimeServiceGrpc;
import dev.kaptan.cri.api.RuntimeServiceGrpc.RuntimeServiceBlockingStub;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;

import org.jspecify.annotations.Nullable;

import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** The calls of an engine behind a socket. It may come later, go, and come back. */
final class CriClient implements AutoCloseable {

    /** The output of commands is the largest: two streams of 16 MB (kubelet's limit, too). */
    private static final int LARGEST_ANSWER = 33 << 20;

    /** Those that change what listing tells, in the namespace of containerd's CRI plug-in. */
    private static final List<String> CHANGES =
            Stream.of(
                            "/containers/create",
                            "/containers/delete",
                            "/tasks/start",
                            "/tasks/exit",
                            "/tasks/oom")
                    .map("namespace==k8s.io,topic==\"%s\""::formatted)
                    .toList();

    private final Path socket;
    private final Duration callTimeout;
    private final EventLoopGroup loop;
    private final ManagedChannel channel;

    CriClient(Path socket, Duration callTimeout) {
        this.socket = socket;
        this.callTimeout = callTimeout;
        this.loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        this.channel =
                NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .eventLoopGroup(loop)
                        .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                        .withOption(ChannelOption.SO_KEEPALIVE, null) // gRPC's, for TCP alone
                        .overrideAuthority("localhost") // Go's servers refuse a path
                        .maxInboundMessageSize(LARGEST_ANSWER)
                        .usePlaintext()
                        .build();
    }

    /**
     * @param kind of failure, unless what the call is about is gone or the engine is
     */
    <T> T runtime(Kind kind, Function<RuntimeServiceBlockingStub, T> call) {
        return runtime(kind, Duration.ZERO, call);
    }

    /**
     * @param patience how much longer than others the call may take
     */
    <T> T runtime(Kind kind, Duration patience, Function<RuntimeServiceBlockingStub, T> call) {
        return translated(
                kind,
                () ->
                        call.apply(
                                RuntimeServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(nanos(patience), TimeUnit.NANOSECONDS)));
    }

    <T> T images(Kind kind, Duration patience, Function<ImageServiceBlockingStub, T> call) {
        return translated(
                kind,
                () ->
                        call.apply(
                                ImageServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(nanos(patience), TimeUnit.NANOSECONDS)));
    }

    /** Fails while the engine does not answer. */
    VersionResponse ping() {
        var asked = VersionRequest.newBuilder().setVersion("v1").build();
        return runtime(Kind.OTHER, cri -> cri.version(asked));
    }

    /** Lasts; fails as gRPC does. */
    Iterator<Containerd.Envelope> containerdEvents() {
        return EventsGrpc.newBlockingStub(channel)
                .subscribe(SubscribeRequest.newBuilder().addAllFilters(CHANGES).build());
    }

    /** Where containerd has an image of the CRI; null if it has none of that name. */
    @Nullable String containerdImage(String name) {
        var asked = GetImageRequest.newBuilder().setName(name).build();
        try {
            return ImagesGrpc.newBlockingStub(ofCri())
                    .withDeadlineAfter(nanos(Duration.ZERO), TimeUnit.NANOSECONDS)
                    .get(asked)
                    .getImage()
                    .getTarget()
                    .getDigest();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return null;
            }
            throw e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? ContainerRuntimeException.of(
                            Kind.OTHER, "this container engine does not tell what images hold", e)
                    : failure(Kind.OTHER, e);
        }
    }

    /** What containerd fetched under a digest; fails as gRPC does. */
    Iterator<ReadContentResponse> containerdContent(String digest) {
        return ContentGrpc.newBlockingStub(ofCri())
                .read(ReadContentRequest.newBuilder().setDigest(digest).build());
    }

    /** The CRI's images are apart from others of containerd. */
    private Channel ofCri() {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER),
                "k8s.io");
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** As {@link #containerdEvents}. */
    Iterator<Cri.ContainerEventResponse> criEvents() {
        return RuntimeServiceGrpc.newBlockingStub(channel)
                .getContainerEvents(Cri.GetEventsRequest.getDefaultInstance());
    }

    private long nanos(Duration patience) {
        return callTimeout.plus(patience).toNanos();
    }

    private interface GrpcCall<T> {
        T send();
    }

    private <T> T translated(Kind kind, GrpcCall<T> call) {
        try {
            return call.send();
        } catch (StatusRuntimeException e) {
            throw failure(kind, e);
        }
    }

    private ContainerRuntimeException failure(Kind kind, StatusRuntimeException e) {
        String words = words(e);
        return switch (e.getStatus().getCode()) {
            case NOT_FOUND -> ContainerRuntimeException.of(Kind.NOT_FOUND, words, e);
            case UNIMPLEMENTED ->
                    ContainerRuntimeException.of(
                            Kind.ENGINE_UNAVAILABLE,
                            ("the container engine at %s does not serve CRI v1 (%s): where it is"
                                            + " containerd, its configuration disables the plug-in"
                                            + " \"cri\", or its log says why that failed")
                                    .formatted(socket, words),
                            e);
            case UNAVAILABLE, DEADLINE_EXCEEDED -> {
                channel.resetConnectBackoff(); // the next call finds out at once whether it is back
                yield ContainerRuntimeException.of(
                        Kind.ENGINE_UNAVAILABLE,
                        "the container engine at " + socket + " does not answer: " + words,
                        e);
            }
            default -> ContainerRuntimeException.of(kind, words, e);
        };
    }

    /** The engine's, or those of the socket where there is no engine. */
    private static String words(StatusRuntimeException e) {
        Throwable cause = e.getStatus().getCause();
        String description = e.getStatus().getDescription();
        if (cause != null && cause.getMessage() != null) {
            return cause.getMessage();
        }
        return description == null ? e.getStatus().getCode().toString() : description;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
