package dev.kaptan.gateway;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.plugin.Plugins;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;

import java.util.List;

/**
 * What the process gives a gateway.
 *
 * @param store the caller closes it after the gateway
 * @param providers authenticate the tokens that the built-in authenticators do not know
 * @param local serves the clients in this process
 * @param traceEndpoint the URL of an OTLP collector; null disables tracing
 */
public record GatewayContext(
        GatewayProperties properties,
        PrometheusMeterRegistry meters,
        KeyValueStore store,
        Plugins plugins,
        List<AuthenticationProvider> providers,
        InProcessGateway local,
        @Nullable String traceEndpoint) {}
