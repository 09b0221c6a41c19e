package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.config.EvictionProperties;
import dev.kaptan.agent.boot.metrics.CertificateMetrics;
import dev.kaptan.agent.boot.metrics.KubeletMetrics;
import dev.kaptan.agent.boot.metrics.TotalVolumesCollector;
import dev.kaptan.agent.boot.metrics.VolumeStatsCollector;
import dev.kaptan.agent.copy.VolumeCopier;
import dev.kaptan.agent.remotecommand.ChannelProtocol;
import dev.kaptan.agent.stats.VolumeStatsCache;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.boot.DelegatedAuthorizer;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.http.SecondaryAddressListener;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.ServerConnector;
import org.springframework.boot.jetty.ConfigurableJettyWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Configures the kubelet's HTTPS API: paths, certificates and allowed clients. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocket
public class KubeletApiConfiguration {

    /** Limit on concurrent volume copies; more would only slow each other down. */
    private static final int MAX_CONCURRENT_COPIES = 4;

    private static final int HEADER_BYTES = 1 << 20;

    private static final long COPY_THREAD_STACK_SIZE = 8 << 20;

    /**
     * How long to wait for a cancelled volume copy; shorter than the API server's response timeout.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Bean
    WebServerFactoryCustomizer<ConfigurableServletWebServerFactory> kubeletServer(
            AgentProperties properties) {
        return factory -> {
            factory.setPort(properties.listenPort());
            factory.setAddress(address(properties));
            factory.setSsl(ssl(properties.tls()));
        };
    }

    /**
     * Adds a listener on the Pod bridge address if the agent otherwise listens only on loopback.
     */
    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> bridgeListener(
            AgentProperties properties) {
        return factory -> {
            var bridge = Ipv4Cidr.parseSubnet(properties.clusterCidr()).gateway().toString();
            if (address(properties).isLoopbackAddress() && properties.address().equals(bridge)) {
                factory.addServerCustomizers(server ->
                        SecondaryAddressListener.add(
                                (ServerConnector) server.getConnectors()[0], bridge));
            }
        };
    }

    /**
     * Accepts request lines as long as the kubelet does, because they hold the command of an exec.
     */
    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> longRequestLines() {
        return factory ->
                factory.addServerCustomizers(server ->
                        server.getConnectors()[0]
                                .getConnectionFactory(HttpConnectionFactory.class)
                                .getHttpConfiguration()
                                .setRequestHeaderSize(HEADER_BYTES));
    }

    private static InetAddress address(AgentProperties properties) {
        try {
            return InetAddress.getByName(properties.listenHost());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.listen to a host:port of this host, '%s' is unknown"
                            .formatted(properties.listenHost()),
                    e);
        }
    }

    /**
     * Makes client certificates optional in the handshake, so that {@link KubeletAuthFilter} can
     * explain a rejection.
     */
    private static Ssl ssl(AgentProperties.Tls tls) {
        var ssl = new Ssl();
        ssl.setCertificate(tls.certificate().toUri().toString());
        ssl.setCertificatePrivateKey(tls.key().toUri().toString());
        ssl.setTrustCertificate(tls.clientCa().toUri().toString());
        ssl.setClientAuth(Ssl.ClientAuth.WANT);
        return ssl;
    }

    @Bean
    FilterRegistrationBean<KubeletAuthFilter> clientFilter(
            AgentProperties properties, KubernetesClient client) {
        var filter =
                new FilterRegistrationBean<>(
                        new KubeletAuthFilter(
                                properties.nodeName(),
                                properties.allowedClients(),
                                new DelegatedAuthorizer(client)));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    ContainerResolver targetContainers(NodePodSource pods, RuntimePodCache view) {
        return new ContainerResolver(pods, view, Duration.ofSeconds(10));
    }

    @Bean
    LogEndpoint logEndpoint(ContainerResolver targets, ContainerRuntime runtime) {
        return new LogEndpoint(targets, runtime);
    }

    @Bean
    PodsEndpoint podsEndpoint(NodePodSource pods, RuntimePodCache view) {
        return new PodsEndpoint(pods, view);
    }

    @Bean
    StatsEndpoint usageEndpoint(
            RuntimePodCache view,
            ContainerRuntime runtime,
            AgentProperties properties,
            VolumeStatsCache claims,
            InstantSource clock) {
        return new StatsEndpoint(
                view,
                runtime,
                properties.nodeName(),
                properties.nodesOnEngine() == 1 && !properties.simulated(),
                claims,
                clock);
    }

    /**
     * Creates the volume stats cache. It uses platform threads, because a hanging NFS server or CSI
     * driver could pin a virtual thread's carrier.
     */
    @Bean
    VolumeStatsCache claimStats(NodePodSource pods, VolumeManager volumes, InstantSource clock) {
        var threads = Thread.ofPlatform().daemon().name("volume-stats-", 0).factory();
        return new VolumeStatsCache(
                pods::all, volumes::stats, Executors.newThreadPerTaskExecutor(threads), clock);
    }

    @Bean
    VolumeStatsCollector claimMetrics(PrometheusRegistry registry, VolumeStatsCache claims) {
        var metrics = new VolumeStatsCollector(claims);
        registry.register(metrics);
        return metrics;
    }

    @Bean
    TotalVolumesCollector volumeMetrics(
            PrometheusRegistry registry,
            NodePodSource pods,
            RuntimePodCache view,
            VolumeManager volumes) {
        var metrics = new TotalVolumesCollector(pods::all, view, volumes::type);
        registry.register(metrics);
        return metrics;
    }

    @Bean
    CertificateMetrics certificateMeters(
            KubernetesClient client, AgentProperties properties, InstantSource clock) {
        return new CertificateMetrics(
                client.getConfiguration(), properties.tls().certificate(), clock);
    }

    @Bean
    VolumeProvisioningEndpoint volumeEndpoint(
            AgentProperties properties, EvictionProperties capacity) {
        var data = properties.dataDir();
        var threads =
                new ThreadPoolExecutor(
                        MAX_CONCURRENT_COPIES,
                        MAX_CONCURRENT_COPIES,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform()
                                .daemon()
                                .name("copy-", 0)
                                .stackSize(COPY_THREAD_STACK_SIZE)
                                .factory());
        threads.allowCoreThreadTimeOut(true);
        var pressure = capacity.pressure();
        return new VolumeProvisioningEndpoint(
                new VolumeDirectoryStore(data),
                VolumeDirectoryStore.ofSnapshots(data),
                new VolumeCopier(threads, () -> pressure.isLowOnDisk(data), TIMEOUT));
    }

    @Bean
    KubeletMetrics agentMeters(
            AgentProperties properties, NodePodSource pods, RuntimePodCache view) {
        return new KubeletMetrics(properties.nodeName(), pods, view);
    }

    @Bean
    UnsupportedEndpoint unsupportedEndpoint() {
        return new UnsupportedEndpoint();
    }

    @Bean
    WebSocketConfigurer streams(
            ContainerResolver targets, ContainerRuntime runtime, ExecutorService agentThreads) {
        return registry -> {
            registry.addHandler(
                            new ExecWebSocketHandler(
                                    new StreamSessionOpener(targets, runtime), agentThreads),
                            "/exec/{namespace}/{pod}/{container}",
                            "/attach/{namespace}/{pod}/{container}")
                    .setHandshakeHandler(handshake(ChannelProtocol.names()))
                    .addInterceptors(new ExecRequestInterceptor())
                    .setAllowedOrigins("*");
            registry.addHandler(
                            new PortForwardHandler(runtime, agentThreads),
                            "/portForward/{namespace}/{pod}")
                    .setHandshakeHandler(handshake(PortForwardHandler.PROTOCOLS))
                    .addInterceptors(new PortForwardInterceptor(targets))
                    .setAllowedOrigins("*");
        };
    }

    @Bean
    SpdyEndpoint spdyEndpoint(
            ContainerResolver targets, ContainerRuntime runtime, ExecutorService agentThreads) {
        return new SpdyEndpoint(targets, runtime, agentThreads);
    }

    private static DefaultHandshakeHandler handshake(String... protocols) {
        var handshake = new DefaultHandshakeHandler();
        handshake.setSupportedProtocols(protocols);
        return handshake;
    }
}
