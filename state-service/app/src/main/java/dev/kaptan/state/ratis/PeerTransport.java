package dev.kaptan.state.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.security.TlsConf;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

import javax.net.ssl.SSLException;

/**
 * Extends Ratis' gRPC transport with peer calls on the same port, prompt commit notifications for
 * followers, and a disk space check for incoming entries.
 */
final class PeerTransport {

    private static final String DISK_SPACE_KEY = ClusterDiskSpaceChecker.class.getName();
    private static final String WAITERS_KEY = FollowerWaitTracker.class.getName();
    private static final String TRAFFIC_METER_KEY = PeerTrafficMeter.class.getName();

    private PeerTransport() {}

    /** The Ratis type of this transport. Ratis requires its name to equal its class name. */
    static final class PeerRpcType implements RpcType {

        // Ratis calls this constructor reflectively.
        public PeerRpcType() {}

        @Override
        public String name() {
            return PeerRpcType.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new PeerRpcFactory(parameters);
        }
    }

    private static final class PeerRpcFactory extends GrpcFactory {

        private final ClusterDiskSpaceChecker diskSpace;
        private final FollowerWaitTracker waiters;
        private final PeerTrafficMeter trafficMeter;

        PeerRpcFactory(Parameters parameters) {
            super(parameters);
            this.diskSpace = parameters.getNonNull(DISK_SPACE_KEY, ClusterDiskSpaceChecker.class);
            this.waiters = parameters.getNonNull(WAITERS_KEY, FollowerWaitTracker.class);
            this.trafficMeter = parameters.getNonNull(TRAFFIC_METER_KEY, PeerTrafficMeter.class);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            return super.newRaftServerRpc(
                    DiskSpaceInterceptor.wrap(
                            server, diskSpace.local(), diskSpace::reportFullDisk));
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            return new CommitNotifyingAppender(server, state, follower, waiters, trafficMeter);
        }
    }

    /** Returns the Ratis parameters of the peer transport; empty for a member without peers. */
    static Parameters parameters(
            RatisSettings.@Nullable TransportSettings transport,
            PeerCallService service,
            ClusterDiskSpaceChecker diskSpace,
            FollowerWaitTracker waiters,
            PeerTrafficMeter trafficMeter) {
        var parameters = new Parameters();
        if (transport == null) {
            return parameters;
        }
        parameters.put(DISK_SPACE_KEY, diskSpace, ClusterDiskSpaceChecker.class);
        parameters.put(WAITERS_KEY, waiters, FollowerWaitTracker.class);
        parameters.put(TRAFFIC_METER_KEY, trafficMeter, PeerTrafficMeter.class);
        var tls = transport.tls() == null ? null : tlsConfig(transport.tls());
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> {
                    if (tls != null) {
                        builder.protocolNegotiator(
                                new CountingNegotiator(
                                        InternalProtocolNegotiators.serverTls(
                                                GrpcUtil.buildSslContextForServer(tls))));
                    }
                    return builder.addService(service.definition())
                            .callExecutor(new InlineExecutorSupplier())
                            .addStreamTracerFactory(trafficMeter.serverTracerFactory());
                });
        if (tls != null) {
            GrpcConfigKeys.TLS.setConf(parameters, tls);
        }
        return parameters;
    }

    private static GrpcTlsConfig tlsConfig(RatisSettings.PeerTls tls) {
        return GrpcTlsConfig.newBuilder()
                .setPrivateKey(new TlsConf.PrivateKeyConf(tls.key().toFile()))
                .setKeyCertificates(new TlsConf.CertificatesConf(tls.certificate().toFile()))
                .setTrustCertificates(new TlsConf.CertificatesConf(tls.ca().toFile()))
                .setMutualTls(true)
                // Ratis' server would insist on OpenSSL, even where it cannot be loaded.
                .setSslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                .build();
    }

    /** Returns the client TLS context, or null for plaintext. */
    static @Nullable SslContext clientTls(RatisSettings settings) throws IOException {
        var transport = settings.transport();
        var tls = transport == null ? null : transport.tls();
        if (tls == null) {
            return null;
        }
        try {
            return GrpcSslContexts.forClient()
                    .keyManager(tls.certificate().toFile(), tls.key().toFile())
                    .trustManager(tls.ca().toFile())
                    .build();
        } catch (IllegalArgumentException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    /** Fails if the port is in use. Ratis would exit the process instead. */
    static void requireFree(InetSocketAddress listen) throws IOException {
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(listen);
        } catch (IOException e) {
            throw new PeerPortInUseException(listen, e);
        }
    }
}
