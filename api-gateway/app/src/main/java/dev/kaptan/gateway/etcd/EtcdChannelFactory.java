package dev.kaptan.gateway.etcd;

import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.tls.TlsContexts;

import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLException;

/** Opens gRPC channels to the first reachable etcd member. */
final class EtcdChannelFactory {

    /** The keepalive interval of upstream's client. etcd rejects intervals under five seconds. */
    private static final long KEEP_ALIVE_SECONDS = 30;

    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 10;

    /**
     * Much shorter than Netty's 30 seconds, so that an unresponsive etcd member is skipped quickly.
     * It still allows for one lost packet.
     */
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    private EtcdChannelFactory() {}

    static ManagedChannel open(
            EtcdEndpoints endpoints, EtcdNameResolverProvider members, Executor executor) {
        var builder =
                NettyChannelBuilder.forTarget(EtcdNameResolverProvider.SCHEME + ":///")
                        .nameResolverFactory(members)
                        .executor(executor)
                        .offloadExecutor(executor)
                        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .disableRetry();
        var tls = endpoints.tls();
        return tls == null
                ? builder.usePlaintext().build()
                : builder.sslContext(sslContext(tls)).build();
    }

    private static SslContext sslContext(EtcdEndpoints.Tls tls) {
        try {
            var authority = PemFiles.certificates(tls.authority());
            var context =
                    GrpcSslContexts.forClient().trustManager(TlsContexts.trustManager(authority));
            var identity = tls.identity();
            if (identity != null) {
                context.keyManager(PemFiles.identity(identity.certificate(), identity.key()));
            }
            return GrpcSslContexts.configure(context, SslProvider.JDK).build();
        } catch (SSLException e) {
            throw new UserException("cannot use the store's TLS files " + tls, e);
        }
    }
}
