package dev.kaptan.state.grpc;

import dev.kaptan.state.auth.AuthTokenStore;
import dev.kaptan.state.http.SharedPortProtocolNegotiator;
import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;
import dev.kaptan.state.watch.WatchHub;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Serves etcd's gRPC API and HTTP status endpoints on one port. */
public final class GrpcServer implements AutoCloseable {

    /**
     * How far a gRPC message may exceed the request size limit. The margin lets an oversized
     * request fail with etcd's "request is too large" instead of a transport error.
     */
    private static final int OVERHEAD_BYTES = 512 * 1024;

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final GrpcTrafficCounter traffic = new GrpcTrafficCounter();
    private final long quotaBytes;
    private final WatchService watches;
    private final RequireLeaderInterceptor requiredLeader;
    private final @Nullable LazyPort lazyPort;
    private volatile @Nullable Server server;

    /** The default of etcd's {@code --auth-token-ttl}. */
    private static final Duration TOKEN_TTL = Duration.ofMinutes(5);

    /** Creates the token store and subscribes it to the entries that the state machine applies. */
    public static AuthTokenStore createTokenStore(StoreStateMachine stateMachine) {
        var tokens = new AuthTokenStore(Clock.systemUTC(), TOKEN_TTL);
        stateMachine.addListener(TokenIssuer.listener(tokens));
        return tokens;
    }

    /**
     * Binds the port, and starts the server now or with the first connection.
     *
     * @param metrics supplies metrics in the Prometheus text format
     * @throws IOException if the port is in use or a file is invalid
     */
    public GrpcServer(
            GrpcSettings settings,
            StateStore store,
            WatchHub hub,
            LeaseTracker lessor,
            AuthTokenStore tokens,
            RandomGenerator random,
            ScheduledExecutorService timer,
            Supplier<String> metrics)
            throws IOException {
        var headers = new ResponseHeaderFactory(store);
        var calls = new UnaryCallRunner(executor);
        var authorizer = new CallAuthorizer(store, tokens);
        quotaBytes = settings.quotaBytes();
        var quota = new StorageQuota(store, quotaBytes);
        var tokenIssuer = new TokenIssuer(store, Clock.systemUTC());
        watches = new WatchService(store, hub, authorizer, headers, executor);
        requiredLeader = new RequireLeaderInterceptor(store::leader);
        Supplier<List<BindableService>> services =
                () -> {
                    var kv = new KvService(store, authorizer, quota, headers, calls);
                    var leases =
                            new LeaseService(
                                    store, lessor, authorizer, quota, headers, calls, random);
                    var queue = new LockAndElectionQueue(kv, leases, hub);
                    return List.<BindableService>of(
                            kv,
                            watches,
                            leases,
                            new LockService(queue, kv, calls),
                            new ElectionService(queue, kv, hub, headers, calls),
                            new MaintenanceService(store, authorizer, quota, headers, calls),
                            new ClusterService(store, authorizer, headers, calls, url(settings)),
                            new AuthService(store, authorizer, tokenIssuer, headers, calls));
                };
        LazyPort.ServerStarter starter =
                builder -> start(builder, settings, store, services.get(), metrics);
        var listen = settings.listen();
        lazyPort = listen != null && settings.lazy() ? new LazyPort(listen) : null;
        if (lazyPort != null) {
            lazyPort.onFirstConnection(starter);
        } else if (listen != null) {
            starter.start(NettyServerBuilder.forAddress(listen));
        }

        long interval = settings.progressInterval().toMillis();
        timer.scheduleWithFixedDelay(tokens::removeExpired, 1, 1, TimeUnit.MINUTES);
        timer.scheduleWithFixedDelay(
                watches::reportProgress, interval, interval, TimeUnit.MILLISECONDS);
    }

    private void start(
            NettyServerBuilder builder,
            GrpcSettings settings,
            StateStore store,
            List<BindableService> services,
            Supplier<String> metrics)
            throws IOException {
        builder.addStreamTracerFactory(traffic.bytes())
                .maxInboundMessageSize(KvService.MAX_REQUEST_BYTES + OVERHEAD_BYTES)
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        var credentials = CallerCredentials.interceptor(store);
        addServices(builder, services, credentials);
        var tls = settings.tls();
        builder.protocolNegotiator(
                new SharedPortProtocolNegotiator(
                        tls == null ? null : ServerSslContexts.of(tls),
                        new StatusEndpoints(store, metrics),
                        executor));
        server = builder.build().start();
    }

    private void addServices(
            ServerBuilder<?> builder,
            List<BindableService> services,
            ServerInterceptor credentials) {
        var health = new HealthService(names(services));
        builder.directExecutor().intercept(requiredLeader).intercept(traffic);
        services.forEach(builder::addService);
        builder.addService(health)
                .addService(new ReflectionService(with(services, health), executor))
                .intercept(credentials);
    }

    /**
     * Closes streams that use etcd's require-leader option if the cluster has had no leader for
     * three checks. Call this once a second, from one thread.
     */
    public void checkForLeader() {
        requiredLeader.check();
    }

    /** Returns the size of keys and history above which writes are rejected. */
    public long quotaBytes() {
        return quotaBytes;
    }

    public GrpcTrafficCounter traffic() {
        return traffic;
    }

    /** Returns the watch stream statistics. */
    public WatchStats watchTraffic() {
        return watches.traffic();
    }

    /** Returns the listening port, which the OS chooses if the configured port is 0. */
    public int port() {
        return lazyPort == null ? Objects.requireNonNull(server).getPort() : lazyPort.port();
    }

    @Override
    public void close() {
        try (var port = lazyPort) {
            if (port != null) {
                port.stopWaiting();
            }
            if (server != null) {
                close(server);
            }
        }
        executor.shutdownNow();
    }

    private static void close(Server server) {
        server.shutdown();
        try {
            if (!server.awaitTermination(200, TimeUnit.MILLISECONDS)) {
                server.shutdownNow().awaitTermination(2, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<BindableService> with(
            List<BindableService> services, BindableService another) {
        var all = new ArrayList<>(services);
        all.add(another);
        return all;
    }

    private static Set<String> names(List<BindableService> services) {
        return services.stream()
                .map(service -> service.bindService().getServiceDescriptor().getName())
                .collect(Collectors.toSet());
    }

    private static String url(GrpcSettings settings) {
        InetSocketAddress listen = Objects.requireNonNull(settings.listen());
        return (settings.tls() == null ? "http://" : "https://")
                + listen.getHostString()
                + ":"
                + listen.getPort();
    }
}
