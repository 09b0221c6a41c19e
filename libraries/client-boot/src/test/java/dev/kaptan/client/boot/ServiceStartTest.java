package dev.kaptan.client.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;

import io.fabric8.kubernetes.api.model.ConfigMap;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;

class ServiceStartTest {

    @SpringBootConfiguration(proxyBeanMethods = false)
    @Import({ActuatorConfiguration.class, ClientConfiguration.class})
    static class Service {
        @Bean
        ComponentIdentity component() {
            return new ComponentIdentity("test", "test-component", "");
        }

        @Bean
        BlockingController blockingController() {
            return new BlockingController();
        }
    }

    /** Blocks each request until the test releases it. */
    @RestController
    static class BlockingController {
        final CountDownLatch over = new CountDownLatch(1);

        @GetMapping("/wait")
        String await() throws InterruptedException {
            over.await();
            return "over";
        }
    }

    private static ConfigurableApplicationContext start(String... args) {
        return SpringApplicationFactory.application(Service.class, "test", 0).run(args);
    }

    private static HttpResponse<String> get(ConfigurableApplicationContext context, String path)
            throws Exception {
        var port = context.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void servesHealthAndMetricsWithoutAnApiServer() throws Exception {
        try (var context = start("--kaptan.client.master=http://127.0.0.1:1")) {
            assertThat(get(context, "/healthz").statusCode()).isEqualTo(200);
            assertThat(get(context, "/metrics").body()).contains("jvm_memory_used_bytes");
        }
    }

    @Test
    void respondsWhileHundredsOfRequestsAreBlocked() throws Exception {
        var waiting = new ArrayList<Socket>();
        try (var context = start("--kaptan.client.master=http://127.0.0.1:1")) {
            int port = context.getEnvironment().getRequiredProperty("local.server.port", int.class);
            for (int i = 0; i < 300; i++) {
                waiting.add(new Socket("127.0.0.1", port));
                waiting.getLast()
                        .getOutputStream()
                        .write("GET /wait HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            }
            assertThat(get(context, "/healthz").statusCode()).isEqualTo(200);
            context.getBean(BlockingController.class).over.countDown();
        } finally {
            for (var socket : waiting) {
                socket.close();
            }
        }
    }

    @Test
    void isUnhealthyUntilAllInformersHaveSynced() throws Exception {
        try (var context = start("--kaptan.client.master=http://127.0.0.1:1")) {
            var informers = context.getBean(SharedInformers.class);
            informers.of(ConfigMap.class);
            informers.start();

            var health = get(context, "/healthz");
            assertThat(health.statusCode()).isEqualTo(503);
            assertThat(health.body()).contains("/api/v1/configmaps");
        }
    }

    @Test
    void namesTheMissingApiServerProperties() {
        assertThatThrownBy(ServiceStartTest::start)
                .hasStackTraceContaining("set either kaptan.client.kubeconfig");
    }

    @Test
    void namesTheFileThatCannotBeRead() {
        assertThatThrownBy(() -> start("--kaptan.client.kubeconfig=/nowhere/admin.conf"))
                .hasStackTraceContaining("kubeconfig file /nowhere/admin.conf cannot be read");
    }
}
