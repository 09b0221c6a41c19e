package dev.kaptan.state.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.RangeRequest;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.etcd.api.StatusResponse;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import javax.net.ssl.KeyManager;

/** Holds the gRPC channels to a store's members for the duration of one command. */
public final class StoreClient implements AutoCloseable {

    /** The timeout of a status request. It allows for a slow TLS handshake on a busy host. */
    static final long STATUS_TIMEOUT_SECONDS = 15;

    private final StoreEndpoints endpoints;
    private final ChannelCredentials credentials;
    private final Map<URI, ManagedChannel> channels = new LinkedHashMap<>();

    private StoreClient(StoreEndpoints endpoints, ChannelCredentials credentials) {
        this.endpoints = endpoints;
        this.credentials = credentials;
    }

    /**
     * Creates a client without connecting.
     *
     * @throws IOException if a PEM file is unusable
     */
    public static StoreClient of(StoreEndpoints endpoints) throws IOException {
        return new StoreClient(endpoints, credentials(endpoints));
    }

    /**
     * Returns a channel to the first member that responds.
     *
     * @throws StoreUnreachableException if none responds
     */
    ManagedChannel anyChannel() {
        var reasons = new ArrayList<String>();
        for (var uri : endpoints.uris()) {
            try {
                status(uri);
                return channelTo(uri);
            } catch (StatusRuntimeException e) {
                reasons.add(uri + ": " + reason(e));
            }
        }
        throw new StoreUnreachableException(
                "the store does not respond: " + String.join("; ", reasons));
    }

    /**
     * Returns the key's current value, or null if the key does not exist.
     *
     * @throws StoreUnreachableException if no member responds
     */
    public byte @Nullable [] value(byte[] key) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFrom(key)).build();
        var found = KVGrpc.newBlockingStub(anyChannel()).range(request);
        return found.getKvsCount() == 0 ? null : found.getKvs(0).getValue().toByteArray();
    }

    /**
     * Returns the values of the keys in {@code [start, end)} as one member has them, by their keys.
     *
     * @throws StoreUnreachableException if no member responds
     */
    public Map<String, byte[]> values(String start, String end) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(start))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .setSerializable(true)
                        .build();
        var values = new LinkedHashMap<String, byte[]>();
        for (var entry : KVGrpc.newBlockingStub(anyChannel()).range(request).getKvsList()) {
            values.put(entry.getKey().toStringUtf8(), entry.getValue().toByteArray());
        }
        return values;
    }

    /** Returns the configured endpoints, in order. */
    public List<URI> uris() {
        return endpoints.uris();
    }

    /** Requests the status of one member. */
    StatusResponse status(URI uri) {
        return status(channelTo(uri));
    }

    static StatusResponse status(ManagedChannel member) {
        return MaintenanceGrpc.newBlockingStub(member)
                .withDeadlineAfter(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .status(StatusRequest.getDefaultInstance());
    }

    /**
     * Returns a channel to one member, without checking that it responds. The channel is closed
     * with this client.
     */
    public ManagedChannel channelTo(URI uri) {
        return channels.computeIfAbsent(
                uri,
                each ->
                        Grpc.newChannelBuilderForAddress(
                                        each.getHost(), each.getPort(), credentials)
                                .maxInboundMessageSize(Integer.MAX_VALUE)
                                // Ends a stream, such as a snapshot, whose member has gone silent.
                                .keepAliveTime(30, TimeUnit.SECONDS)
                                .build());
    }

    static String reason(StatusRuntimeException failure) {
        var status = failure.getStatus();
        var cause = status.getCause();
        var text = status.getDescription();
        return status.getCode()
                + (text == null ? "" : ", " + text)
                + (cause == null || cause.getMessage() == null
                        ? ""
                        : " (" + cause.getMessage() + ")");
    }

    @Override
    public String toString() {
        return endpoints.uris().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        List.copyOf(channels.values()).forEach(ManagedChannel::shutdownNow);
    }

    private static ChannelCredentials credentials(StoreEndpoints endpoints) throws IOException {
        var tls = endpoints.tls();
        if (tls == null) {
            return InsecureChannelCredentials.create();
        }
        var credentials = TlsChannelCredentials.newBuilder().trustManager(tls.ca().toFile());
        var identity = tls.identity();
        if (identity != null) {
            credentials.keyManager(keyManagers(identity.certificate(), identity.key()));
        }
        return credentials.build();
    }

    /** Netty reads PKCS #1 keys only with Bouncy Castle's provider, which the executable lacks. */
    private static KeyManager[] keyManagers(Path certificate, Path key) throws IOException {
        try {
            var identity =
                    PemSslStore.of(
                            PemContent.load(certificate).getCertificates(),
                            PemContent.load(key).getPrivateKey());
            return SslBundle.of(new PemSslStoreBundle(identity, null))
                    .getManagers()
                    .getKeyManagers();
        } catch (IllegalStateException e) {
            throw new IOException(
                    "cannot read " + certificate + " and its key " + key + ": " + e.getMessage(),
                    e);
        }
    }
}
