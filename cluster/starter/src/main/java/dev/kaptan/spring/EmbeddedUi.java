package dev.kaptan.spring;

import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.server.AccessControl;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.gateway.swagger.SwaggerUiFilter;
import dev.kaptan.gateway.ui.WebUiFilter;
import dev.kaptan.gateway.ui.WebUiSessions;

import io.fabric8.kubernetes.client.Config;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;

/** Swagger UI and the web UI on the cluster's HTTPS port, and the tokens of their sessions. */
final class EmbeddedUi {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedUi.class);

    private final WebUiSessions sessions = new WebUiSessions(Clock.systemUTC(), new SecureRandom());

    AccessControl accessControl(AuthorizerFactory authorizer) {
        var webUi = new WebUiFilter(sessions);
        var swaggerUi = new SwaggerUiFilter();
        return new AccessControl(
                (exchange, api) -> webUi.filter(exchange, other -> swaggerUi.filter(other, api)),
                List.of(sessions::authenticate),
                authorizer);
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
}
