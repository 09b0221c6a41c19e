package dev.kaptan.client.boot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.testing.TestApiServer;

import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Tests a ServiceAccount that may scrape metrics, one that may not, and an anonymous client. */
class MetricsAuthConfigurationTest {

    @SpringBootConfiguration(proxyBeanMethods = false)
    @Import({
        ActuatorConfiguration.class,
        ClientConfiguration.class,
        MetricsAuthConfiguration.class
    })
    static class Service {
        @Bean
        ComponentIdentity component() {
            return new ComponentIdentity("test", "test-component", "");
        }
    }

    private TestApiServer server;
    private KubernetesClient client;
    private ConfigurableApplicationContext context;

    @BeforeEach
    void start() {
        server = new TestApiServer();
        client = server.client;
        create(
                """
                apiVersion: v1
                kind: Namespace
                metadata: {name: monitoring}
                ---
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: scraper, namespace: monitoring}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: scraping}
                rules: [{nonResourceURLs: [/metrics], verbs: [get]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: scraping}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: scraping}
                subjects:
                - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: system:serviceaccounts:monitoring}
                """);
        context =
                SpringApplicationFactory.application(Service.class, "test", 0)
                        .run("--kaptan.client.master=" + server.url());
    }

    private void create(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(UTF_8))).create();
    }

    private String token(String namespace, String account) {
        return client.serviceAccounts()
                .inNamespace(namespace)
                .withName(account)
                .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
                .getStatus()
                .getToken();
    }

    @AfterEach
    void stop() {
        context.close();
        server.close();
    }

    private int get(String path, String... headers) throws Exception {
        var port = context.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private int metricsFor(String token) throws Exception {
        return get("/metrics", "Authorization", "Bearer " + token);
    }

    @Test
    void theApiServerAuthorizesMetricsAccess() throws Exception {
        assertThat(get("/metrics")).isEqualTo(401);
        assertThat(get("/metrics", "Authorization", "Basic YTpi")).isEqualTo(401);
        assertThat(metricsFor("stranger")).isEqualTo(401);
        assertThat(metricsFor(token("default", "default"))).isEqualTo(403);
        assertThat(metricsFor(token("monitoring", "scraper"))).isEqualTo(200);
    }

    @Test
    void onlyTheHealthCheckIsPublic() throws Exception {
        assertThat(get("/healthz")).isEqualTo(200);
        assertThat(get("//metrics")).isNotEqualTo(200);
        assertThat(get("/healthz/../metrics")).isNotEqualTo(200);
        assertThat(get("/metrics;a=b")).isNotEqualTo(200);
    }

    @Test
    void deniesMetricsWhenTheApiServerIsUnavailable() throws Exception {
        var token = token("monitoring", "scraper");
        server.close();
        assertThat(metricsFor(token)).isEqualTo(503);
        assertThat(get("/healthz")).isEqualTo(200);
    }

    @Test
    void everyRequestOfABurstOfWrongTokensGetsItsOwnVerdict() throws Exception {
        var valid = token("monitoring", "scraper");
        var requests = new ArrayList<Callable<Integer>>();
        for (int i = 0; i < 40; i++) {
            var token = i % 10 == 9 ? valid : "wrong" + i;
            requests.add(() -> metricsFor(token));
        }

        try (var threads = Executors.newCachedThreadPool()) {
            var statuses = threads.invokeAll(requests);
            for (int i = 0; i < statuses.size(); i++) {
                assertThat(statuses.get(i).get()).isEqualTo(i % 10 == 9 ? 200 : 401);
            }
        }
    }
}
