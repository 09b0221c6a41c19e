package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;

class DebugEndpointsTest {

    @Test
    void servesTextUnlessTheClientNamesTheKind() {
        try (var server = new TestServer(KubernetesRelease.V1_36)) {
            var statusz = call("GET", "/statusz", "");
            var flagz = call("GET", "/flagz", "");
            String as = "application/json;g=config.k8s.io;v=v1beta1;as=";

            assertThat(TestServer.text(server.send(statusz.accepting("application/json, */*"))))
                    .contains("kube-apiserver statusz", "Emulation version: 1.36");
            assertThat(TestServer.text(server.send(flagz.accepting(""))))
                    .contains("\nservice-cluster-ip-range=10.96.0.0/16\n");
            var status = TestServer.tree(server.send(statusz.accepting(as + "Statusz")));
            assertThat(Json.text(status, "apiVersion")).isEqualTo("config.k8s.io/v1beta1");
            assertThat(Json.strings(status.path("paths"))).contains("/flagz", "/livez");
            assertThat(
                            Json.text(
                                    TestServer.tree(server.send(flagz.accepting(as + "Flagz"))),
                                    "flags",
                                    "secure-port"))
                    .isEqualTo("6443");
            assertThat(server.failure(statusz).code()).isEqualTo(406);
            assertThat(server.failure(flagz.accepting(as + "Statusz")).code()).isEqualTo(406);
        }
    }

    @Test
    void earlierReleasesHaveNone() {
        try (var server = new TestServer(KubernetesRelease.V1_35)) {
            assertThat(server.failure(call("GET", "/statusz", "")).code()).isEqualTo(404);
            assertThat(Json.strings(server.get("/").path("paths"))).doesNotContain("/flagz");
        }
    }
}
