package dev.kaptan.agent.boot;

import dev.kaptan.agent.api.BoundPods;
import dev.kaptan.agent.copy.VolumeCopies;
import dev.kaptan.agent.remote.ChannelProtocol;
import dev.kaptan.agent.stats.ClaimStats;
import dev.kaptan.agent.volume.PodVolumes;
import dev.kaptan.agent.volume.VolumeDirectories;
import dev.kaptan.agent.worker.RuntimeView;
import dev.kaptan.client.boot.TokenAccess;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.service.http.ExtraListener;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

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
class KubeletApiConfiguration {

    /** Of volumes at a time: more would only be in each other's way. */
    private static final int COPIES = 4;

    private static final long STACK_OF_DEEP_TREES = 8 << 20;

    /** Less than the gateway waits for an answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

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
     * An agent that listens on loopback also serves Pods, at the node's address on their bridge.
     */
    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> bridgeListener(
            AgentProperties properties) {
        return factory -> {
            var bridge = Cidr.parse(properties.clusterCidr()).gateway().toString();
            if (address(properties).isLoopbackAddress() && properties.address().equals(bridge)) {
                factory.addServerCustomizers(server ->
                        ExtraListener.add((ServerConnector) server.getConnectors()[0], bridge));
            }
        };
    }

    private static InetAddress address(AgentProperties properties) {
        try {
            return InetAddress.getByName(properties.listenHost());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.listen to host:port of this machine, '%s' is not known"
                            .formatted(properties.listenHost()),
                    e);
        }
    }

    /** Clients without a certificate get as far as the filter, which tells them why they fail. */
    private static Ssl ssl(AgentProperties.Tls tls) {
        var ssl = new Ssl();
        ssl.setCertificate(tls.certificate().toUri().toString());
        ssl.setCertificatePrivateKey(tls.key().toUri().toString());
        ssl.setTrustCertificate(tls.clientCa().toUri().toString());
        ssl.setClientAuth(Ssl.ClientAuth.WANT);
        return ssl;
    }

    @Bean
    FilterRegistrationBean<ClientFilter> clientFilter(
            AgentProperties properties, KubernetesClient client) {
        var filter =
                new FilterRegistrationBean<>(
                        new ClientFilter(
                                properties.nodeName(),
                                properties.allowedClients(),
                                new TokenAccess(client)));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    TargetContainers targetContainers(BoundPods pods, RuntimeView view) {
        return new TargetContainers(pods, view, Duration.ofSeconds(10));
    }

    @Bean
    LogEndpoint logEndpoint(TargetContainers targets, ContainerRuntime runtime) {
        return new LogEndpoint(targets, runtime);
    }

    @Bean
    PodsEndpoint podsEndpoint(BoundPods pods, RuntimeView view) {
        return new PodsEndpoint(pods, view);
    }

    @Bean
    UsageEndpoint usageEndpoint(
            RuntimeView view,
            ContainerRuntime runtime,
            AgentProperties properties,
            ClaimStats claims,
            InstantSource clock) {
        return new UsageEndpoint(
                view,
                runtime,
                properties.nodeName(),
                properties.nodesOnEngine() == 1 && !properties.simulated(),
                claims,
                clock);
    }

    /**
     * Platform threads: what a server or driver holds for ever is no processor's carrier thread.
     */
    @Bean
    ClaimStats claimStats(BoundPods pods, PodVolumes volumes, InstantSource clock) {
        var threads = Thread.ofPlatform().daemon().name("volume-stats-", 0).factory();
        return new ClaimStats(
                pods::all, volumes::stats, Executors.newThreadPerTaskExecutor(threads), clock);
    }

    @Bean
    ClaimMetrics claimMetrics(PrometheusRegistry registry, ClaimStats claims) {
        var metrics = new ClaimMetrics(claims);
        registry.register(metrics);
        return metrics;
    }

    @Bean
    VolumeMetrics volumeMetrics(
            PrometheusRegistry registry, BoundPods pods, RuntimeView view, PodVolumes volumes) {
        var metrics = new VolumeMetrics(pods::all, view, volumes::type);
        registry.register(metrics);
        return metrics;
    }

    @Bean
    CertificateMeters certificateMeters(
            KubernetesClient client, AgentProperties properties, InstantSource clock) {
        return new CertificateMeters(
                client.getConfiguration(), properties.tls().certificate(), clock);
    }

    @Bean
    VolumeEndpoint volumeEndpoint(AgentProperties properties, RoomProperties room) {
        var data = properties.dataDir();
        var threads =
                new ThreadPoolExecutor(
                        COPIES,
                        COPIES,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform()
                                .daemon()
                                .name("copy-", 0)
                                .stackSize(STACK_OF_DEEP_TREES)
                                .factory());
        threads.allowCoreThreadTimeOut(true);
        var pressure = room.pressure();
        return new VolumeEndpoint(
                new VolumeDirectories(data),
                VolumeDirectories.ofSnapshots(data),
                new VolumeCopies(threads, () -> pressure.isShortOfDisk(data), PATIENCE));
    }

    @Bean
    AgentMeters agentMeters(AgentProperties properties, BoundPods pods, RuntimeView view) {
        return new AgentMeters(properties.nodeName(), pods, view);
    }

    @Bean
    UnsupportedEndpoint unsupportedEndpoint() {
        return new UnsupportedEndpoint();
    }

    @Bean
    WebSocketConfigurer streams(
            TargetContainers targets, ContainerRuntime runtime, ExecutorService agentThreads) {
        return registry -> {
            registry.addHandler(
                            new StreamHandler(new Commands(targets, runtime), agentThreads),
                            "/exec/{namespace}/{pod}/{container}",
                            "/attach/{namespace}/{pod}/{container}")
                    .setHandshakeHandler(handshake(ChannelProtocol.names()))
                    .addInterceptors(new StreamRequestInterceptor())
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
            TargetContainers targets, ContainerRuntime runtime, ExecutorService agentThreads) {
        return new SpdyEndpoint(targets, runtime, agentThreads);
    }

    private static DefaultHandshakeHandler handshake(String... protocols) {
        var handshake = new DefaultHandshakeHandler();
        handshake.setSupportedProtocols(protocols);
        return handshake;
    }
}
