package dev.kaptan.state.grpc;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings of the client-facing gRPC server.
 *
 * @param listen null for a member that opens no port
 * @param tls null for plaintext
 * @param quotaBytes approximate heap limit for keys and history
 * @param progressInterval interval of progress notifications for idle watches that requested them
 * @param lazy whether the server starts only with its first connection
 */
public record GrpcSettings(
        @Nullable InetSocketAddress listen,
        @Nullable Tls tls,
        Duration progressInterval,
        long quotaBytes,
        boolean lazy) {

    /** etcd's default quota. */
    private static final long DEFAULT_QUOTA = 2L << 30;

    /** Creates settings for a server that starts at once. */
    public GrpcSettings(
            @Nullable InetSocketAddress listen,
            @Nullable Tls tls,
            Duration progressInterval,
            long quotaBytes) {
        this(listen, tls, progressInterval, quotaBytes, false);
    }

    /** Creates settings with {@link #defaultQuota}. */
    public GrpcSettings(
            @Nullable InetSocketAddress listen, @Nullable Tls tls, Duration progressInterval) {
        this(listen, tls, progressInterval, defaultQuota());
    }

    /**
     * Returns etcd's default of 2 GiB, or 60% of the heap if that is less. The rest of the heap is
     * for request processing.
     */
    public static long defaultQuota() {
        return Math.min(DEFAULT_QUOTA, Runtime.getRuntime().maxMemory() / 5 * 3);
    }

    public GrpcSettings withLazy(boolean value) {
        return new GrpcSettings(listen, tls, progressInterval, quotaBytes, value);
    }

    /** Returns a human-readable description of the transport security. */
    public String describeSecurity() {
        if (tls == null) {
            return "in plain text";
        }
        return tls.clientCa() == null
                ? "over TLS, without client certificates"
                : "over TLS, requiring client certificates";
    }

    /**
     * The PEM files of the server's certificate and key.
     *
     * @param clientCa the CA that must have signed client certificates, like etcd's {@code
     *     --trusted-ca-file}; if null, clients need no certificate
     */
    public record Tls(Path certificate, Path key, @Nullable Path clientCa) {}
}
