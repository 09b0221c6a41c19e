package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.conformance.ConformanceSuite;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * Runs a few Kubernetes conformance tests. {@code testing/e2e/run} runs all that are implemented.
 */
class ConformanceTest {

    @TempDir static Path folder;
    private static TestGateway gateway;
    private static KubernetesClient client;
    private static ConformanceSuite suite;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, ApiServer::start);
        var authority = Files.readAllBytes(gateway.pki.authorityFile());
        var config =
                new ConfigBuilder()
                        .withAutoConfigure(false)
                        .withMasterUrl(gateway.uri("").toString())
                        .withCaCertData(Base64.getEncoder().encodeToString(authority))
                        .withOauthToken("root-token")
                        .build();
        client = new KubernetesClientBuilder().withConfig(config).build();
        suite = new ConformanceSuite(client, "conformance", false);
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[sig-api-machinery] API priority and fairness should support FlowSchema API"
                        + " operations [Conformance]",
                "[sig-api-machinery] AggregatedDiscovery should support aggregated discovery"
                        + " interface for CRDs [Conformance]",
                "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin]"
                        + " custom resource defaulting for requests and from storage works"
                        + " [Conformance]",
                "[sig-api-machinery] FieldValidation should detect unknown and duplicate fields of"
                        + " a typed object [Conformance]",
                "[sig-api-machinery] Servers with support for API chunking should return chunks of"
                        + " results for list calls [Conformance]",
                "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should"
                        + " allow expressions to refer variables. [Conformance]",
                "[sig-api-machinery] Watchers should observe an object deletion if it stops meeting"
                        + " the requirements of the selector [Conformance]",
                "[sig-auth] ServiceAccounts should create a serviceAccountToken and ensure a"
                        + " successful TokenReview [Conformance]",
                "[sig-network] Ingress API should support creating Ingress API operations"
                        + " [Conformance]"
            })
    void passes(String sentence) throws Exception {
        suite.run(sentence);
    }
}
