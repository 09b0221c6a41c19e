package dev.kaptan.spring;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.gateway.swagger.SwaggerUiFilter;
import dev.kaptan.gateway.ui.WebUiFilter;
import dev.kaptan.gateway.ui.WebUiSessions;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import io.fabric8.kubernetes.client.Config;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;

/** Swagger UI and the web UI on the cluster's HTTPS port, and the tokens of their sessions. */
final class EmbeddedUi implements TokenAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedUi.class);

    private final WebUiSessions sessions = new WebUiSessions(Clock.systemUTC(), new SecureRandom());

    void applyTo(ClusterBuilder builder) {
        var webUi = new WebUiFilter(sessions);
        var swaggerUi = new SwaggerUiFilter();
        builder.authenticator(this)
                .publicPaths((exchange, api) ->
                        webUi.filter(exchange, other -> swaggerUi.filter(other, api)));
    }

    /** Opens the port if it is not open yet. */
    void logLink(KaptanCluster cluster) {
        try {
            LOG.info(
                    "Open Swagger UI with this single-use link: {}#code={}",
                    URI.create(Config.fromKubeconfig(cluster.kubeconfig()).getMasterUrl())
                            .resolve(SwaggerUiFilter.PATH + "/"),
                    sessions.issueCode(InMemoryApiServer.ADMINISTRATOR));
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw StartupException.of("Swagger UI", e);
        }
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        return sessions.authenticate(token, audiences);
    }
}
