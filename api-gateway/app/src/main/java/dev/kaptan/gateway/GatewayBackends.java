package dev.kaptan.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.gateway.node.ComponentHealthChecker;
import dev.kaptan.gateway.node.ExtensionServerClient;
import dev.kaptan.gateway.node.ExtensionServerProxy;
import dev.kaptan.gateway.node.ExtensionTlsContextCache;
import dev.kaptan.gateway.node.KubeletSummaryClient;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.gateway.node.NodeStreamConnector;
import dev.kaptan.gateway.node.ProxyRequestForwarder;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import javax.net.ssl.SSLContext;

/** The clients with which the gateway reaches kubelets, Pods and extension API servers. */
final class GatewayBackends {

    private final GatewayProperties properties;
    private final LocalEndpoints local;
    private final ExtensionTlsContextCache extensionTls;

    /** Null if this server has no credentials for kubelets. */
    private final @Nullable SSLContext kubeletTls;

    GatewayBackends(GatewayProperties properties, LocalEndpoints local) {
        this.properties = properties;
        this.local = local;
        extensionTls = new ExtensionTlsContextCache(FrontProxyIdentity.of(properties));
        var files = properties.kubelet();
        kubeletTls =
                files == null
                        ? null
                        : PemFiles.clientContext(files.certificate(), files.key(), files.ca());
    }

    BackendForwarder forwarder(RequestMetrics metrics) {
        var nodes = new NodeStreamConnector(local, kubeletTls, metrics);
        var proxies = new ProxyRequestForwarder(local, kubeletTls, TlsContexts.insecure(), metrics);
        var extensions = new ExtensionServerProxy(extensionTls, metrics);
        return (target, exchange) -> {
            var simulator = local.simulatorOf(nodeOf(target));
            switch (target) {
                case ApiResponse _ when simulator != null -> simulator.forward(target, exchange);
                case ApiResponse.NodeStream stream -> {
                    var own = local.forwarderOf(stream);
                    if (own == null) {
                        nodes.connect(stream, exchange);
                    } else {
                        own.forward(stream, exchange);
                    }
                }
                case ApiResponse.Proxy proxy -> proxies.forward(proxy, exchange);
                case ApiResponse.ExtensionServer server -> extensions.forward(server, exchange);
                default -> throw new IllegalArgumentException("cannot forward " + target);
            }
        };
    }

    private static @Nullable String nodeOf(ApiResponse target) {
        return switch (target) {
            case ApiResponse.NodeStream stream -> stream.nodeName();
            case ApiResponse.Proxy proxy -> proxy.nodeName();
            default -> null;
        };
    }

    KubeletStatsReader usage() {
        return new KubeletSummaryClient(local, kubeletTls);
    }

    ComponentHealthChecker components() {
        return new ComponentHealthChecker(local, properties.components());
    }

    AggregationConfig aggregation() {
        return new AggregationConfig(
                new ExtensionServerClient(extensionTls),
                FrontProxyIdentity.authenticationConfigMapData(properties));
    }
}
