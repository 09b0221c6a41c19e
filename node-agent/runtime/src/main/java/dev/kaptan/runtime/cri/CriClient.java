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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The gRPC client for a CRI engine on a Unix socket. The engine may start later and may restart.
 */
final class CriClient implements AutoCloseable {

    /**
     * The gRPC response size limit. It fits ExecSync output of 16 MB each for stdout and stderr.
     */
    private static final int MAX_RESPONSE_BYTES = 33 << 20;

    /**
     * Filters for the containerd events that signal a state change of a CRI sandbox or container.
     */
    private static final List<String> EVENT_FILTERS =
            Stream.of(
                            "/containers/create",
                            "/containers/delete",
                            "/tasks/start",
                            "/tasks/exit",
                            "/tasks/oom")
                    .map("namespace==k8s.io,topic==\"%s\""::formatted)
                    .toList();

    /** CRI-O's messages for a missing container, sandbox or image, which have no error code. */
    private static final Pattern NOT_FOUND =
            Pattern.compile(": (ID does not exist|image not known)$");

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
                        .withOption(
                                ChannelOption.SO_KEEPALIVE,
                                null) // gRPC's default, which applies only to TCP
                        .overrideAuthority("localhost") // Go servers reject a path as the authority
                        .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                        .usePlaintext()
                        .build();
    }

    /**
     * Calls the CRI runtime service.
     *
     * @param kind the failure kind to throw, unless the object is not found or the engine is
     *     unavailable
     */
    <T> T runtime(Kind kind, Function<RuntimeServiceBlockingStub, T> call) {
        return runtime(kind, Duration.ZERO, call);
    }

    /** Calls the CRI runtime service, adding {@code extraTimeout} to the default call timeout. */
    <T> T runtime(Kind kind, Duration extraTimeout, Function<RuntimeServiceBlockingStub, T> call) {
        return translated(
                kind,
                () ->
                        call.apply(
                                RuntimeServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(
                                                nanos(extraTimeout), TimeUnit.NANOSECONDS)));
    }

    <T> T images(Kind kind, Duration extraTimeout, Function<ImageServiceBlockingStub, T> call) {
        return translated(
                kind,
                () ->
                        call.apply(
                                ImageServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(
                                                nanos(extraTimeout), TimeUnit.NANOSECONDS)));
    }

    /** Calls the CRI Version method. Throws if the engine is unreachable. */
    VersionResponse ping() {
        var request = VersionRequest.newBuilder().setVersion("v1").build();
        return runtime(Kind.OTHER, cri -> cri.version(request));
    }

    /** Opens a long-lived event stream; failures are gRPC exceptions. */
    Iterator<Containerd.Envelope> containerdEvents() {
        return EventsGrpc.newBlockingStub(channel)
                .subscribe(SubscribeRequest.newBuilder().addAllFilters(EVENT_FILTERS).build());
    }

    /**
     * Returns the digest of an image's manifest or index in containerd, or null if there is no
     * image with that name.
     */
    @Nullable String containerdImage(String name) {
        var request = GetImageRequest.newBuilder().setName(name).build();
        try {
            return ImagesGrpc.newBlockingStub(inCriNamespace())
                    .withDeadlineAfter(nanos(Duration.ZERO), TimeUnit.NANOSECONDS)
                    .get(request)
                    .getImage()
                    .getTarget()
                    .getDigest();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return null;
            }
            throw e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? ContainerRuntimeException.of(
                            Kind.OTHER, "this container engine does not expose image contents", e)
                    : failure(Kind.OTHER, e);
        }
    }

    /** Streams the content that containerd stores under a digest; failures are gRPC exceptions. */
    Iterator<ReadContentResponse> containerdContent(String digest) {
        return ContentGrpc.newBlockingStub(inCriNamespace())
                .read(ReadContentRequest.newBuilder().setDigest(digest).build());
    }

    /** Returns a channel for {@code k8s.io}, the containerd namespace of CRI images. */
    private Channel inCriNamespace() {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER),
                "k8s.io");
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Like {@link #containerdEvents}, for the CRI's event stream. */
    Iterator<Cri.ContainerEventResponse> criEvents() {
        return RuntimeServiceGrpc.newBlockingStub(channel)
                .getContainerEvents(Cri.GetEventsRequest.getDefaultInstance());
    }

    private long nanos(Duration extraTimeout) {
        return callTimeout.plus(extraTimeout).toNanos();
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
        String words = message(e);
        return switch (e.getStatus().getCode()) {
            case NOT_FOUND -> ContainerRuntimeException.of(Kind.NOT_FOUND, words, e);
            case UNIMPLEMENTED ->
                    ContainerRuntimeException.of(
                            Kind.ENGINE_UNAVAILABLE,
                            ("the container engine at %s does not serve CRI v1 (%s): for"
                                 + " containerd, either its configuration disables the \"cri\""
                                 + " plugin, or its log shows why the plugin failed")
                                    .formatted(socket, words),
                            e);
            case UNAVAILABLE, DEADLINE_EXCEEDED -> {
                // Reset the backoff, so that the next call reconnects immediately.
                channel.resetConnectBackoff();
                yield ContainerRuntimeException.of(
                        Kind.ENGINE_UNAVAILABLE,
                        "the container engine at " + socket + " is not responding: " + words,
                        e);
            }
            default ->
                    ContainerRuntimeException.of(
                            NOT_FOUND.matcher(words).find() ? Kind.NOT_FOUND : kind, words, e);
        };
    }

    /** Returns the engine's message, or the socket error if there is no engine. */
    private static String message(StatusRuntimeException e) {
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
