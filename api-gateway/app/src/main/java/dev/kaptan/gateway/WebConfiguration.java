package dev.kaptan.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.Auditor;
import dev.kaptan.api.engine.server.ChainPorts;
import dev.kaptan.api.engine.server.HandlerChain;
import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.RequestLimits;
import dev.kaptan.api.engine.server.authentication.RequestAuthenticator;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.engine.HeapUsageMonitor;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.gateway.node.ExtensionServerProxy;
import dev.kaptan.gateway.node.ExtensionTlsContextCache;
import dev.kaptan.gateway.node.KubeletSummaryClient;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.gateway.node.NodeStreamConnector;
import dev.kaptan.gateway.node.ProxyRequestForwarder;
import dev.kaptan.gateway.swagger.SwaggerUiFilter;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.gateway.ui.LoginCodeHandler;
import dev.kaptan.gateway.ui.WebUiFilter;
import dev.kaptan.gateway.ui.WebUiSessions;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.function.UnaryOperator;

import javax.net.ssl.SSLContext;

/** Spring configuration for the handler chain and its transports. */
@Configuration(proxyBeanMethods = false)
class WebConfiguration {

    @Bean
    HandlerChain handlerChain(
            GatewayProperties properties,
            EngineStarter engine,
            RequestMetrics metrics,
            Auditor auditor,
            @Qualifier("tracing") ObjectProvider<RequestFilter> tracing,
            WebUiSessions sessions) {
        var limits = properties.limits();
        var webUi = new WebUiFilter(sessions);
        var swaggerUi = new SwaggerUiFilter();
        return new HandlerChain(
                engine,
                new RequestLimits(
                        limits.reading() + limits.mutating(),
                        limits.requests(),
                        new HeapUsageMonitor(limits.fullHeap())::isNearlyFull),
                metrics,
                new ChainPorts(
                        (exchange, api) ->
                                webUi.filter(exchange, other -> swaggerUi.filter(other, api)),
                        auditor,
                        UnaryOperator.identity(),
                        tracing.getIfAvailable(() -> RequestFilter.NONE),
                        Map.of(LoginCodeHandler.PATH, new LoginCodeHandler(sessions)::serve)));
    }

    /**
     * The entry of both transports. The clients in this process, if there are any, use it from now
     * on.
     */
    @Bean
    RequestHandler requestHandler(
            HandlerChain chain,
            RequestAuthenticator authenticator,
            BackendForwarder backends,
            EngineStarter engine,
            ObjectProvider<InProcessGateway> local) {
        var entry = chain.entry(authenticator).forwardingTo(backends);
        local.ifAvailable(gateway -> gateway.connect(entry, engine));
        return entry;
    }

    @Bean
    HttpsServer httpsServer(
            GatewayProperties properties,
            ServerTlsMaterial tls,
            RequestHandler requests,
            EngineStarter engine) {
        return new HttpsServer(
                properties,
                TlsContexts.server(tls.identity(), tls.clientAuthorities()),
                requests,
                engine);
    }

    @Bean
    BackendForwarder backends(
            NodeStreamConnector nodes,
            ProxyRequestForwarder proxies,
            ExtensionServerProxy extensions) {
        return (target, exchange) -> {
            switch (target) {
                case ApiResponse.NodeStream stream -> nodes.connect(stream, exchange);
                case ApiResponse.Proxy proxy -> proxies.forward(proxy, exchange);
                case ApiResponse.ExtensionServer server -> extensions.forward(server, exchange);
                default -> throw new IllegalArgumentException("cannot forward " + target);
            }
        };
    }

    @Bean
    NodeStreamConnector nodeStreams(NodeCredentials nodes, RequestMetrics metrics) {
        return new NodeStreamConnector(nodes.tls(), metrics);
    }

    @Bean
    ProxyRequestForwarder proxies(
            NodeCredentials nodes, LocalEndpoints local, RequestMetrics metrics) {
        return new ProxyRequestForwarder(local, nodes.tls(), TlsContexts.insecure(), metrics);
    }

    @Bean
    KubeletSummaryClient nodeSummaries(NodeCredentials nodes, LocalEndpoints local) {
        return new KubeletSummaryClient(local, nodes.tls());
    }

    @Bean
    LocalEndpoints localEndpoints(ObjectProvider<InProcessGateway> local) {
        var gateway = local.getIfAvailable();
        return gateway == null ? new LocalEndpoints() : gateway.endpoints();
    }

    @Bean
    ExtensionServerProxy extensions(ExtensionTlsContextCache tls, RequestMetrics metrics) {
        return new ExtensionServerProxy(tls, metrics);
    }

    /**
     * The TLS context for connections to kubelets, or null if this server has no credentials for
     * them.
     */
    record NodeCredentials(@Nullable SSLContext tls) {}

    @Bean
    NodeCredentials nodeCredentials(GatewayProperties properties) {
        var files = properties.kubelet();
        return new NodeCredentials(
                files == null
                        ? null
                        : PemFiles.clientContext(files.certificate(), files.key(), files.ca()));
    }

    @Bean
    WebUiSessions webUiSessions() {
        return new WebUiSessions(Clock.systemUTC(), new SecureRandom());
    }
}
