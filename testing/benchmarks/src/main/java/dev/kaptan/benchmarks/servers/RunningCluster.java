package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.kubernetes.BenchmarkDeployments;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.helpers.time.Deadline;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** An administrator's clients of a started control plane. Closing it leaves the cluster running. */
final class RunningCluster implements AutoCloseable {

    static final String PODS = "/api/v1/namespaces/default/pods";

    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final String ACCOUNT = "/api/v1/namespaces/default/serviceaccounts/default";
    private static final String BINDING =
            """
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding",
             "metadata":{"name":"benchmark"},
             "roleRef":{"kind":"ClusterRole","name":"cluster-admin"},
             "subjects":[{"kind":"ServiceAccount","name":"default"}]}
            """;
    private static final String TOKEN_REQUEST =
            """
            {"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{}}
            """;

    private final ServerUnderTest server;
    private final ApiServerEndpoint endpoint;
    private final Path kubeconfig;
    private final KubernetesClient client;

    RunningCluster(ServerUnderTest server, ApiServerEndpoint endpoint, Path kubeconfig) {
        this.server = server;
        this.endpoint = endpoint;
        this.kubeconfig = kubeconfig;
        client = open(kubeconfig);
    }

    /**
     * Uses HTTP/1.1, because the JDK's client fails at kube-apiserver's limit of HTTP/2 streams.
     */
    private static KubernetesClient open(Path kubeconfig) {
        try (var configured =
                KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "benchmark")) {
            var config = configured.getConfiguration();
            config.setHttp2Disable(true);
            return new KubernetesClientBuilder()
                    .withConfig(config)
                    .withKubernetesSerialization(configured.getKubernetesSerialization())
                    .build();
        }
    }

    ServerUnderTest server() {
        return server;
    }

    ApiServerEndpoint endpoint() {
        return endpoint;
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    KubernetesClient client() {
        return client;
    }

    /** Returns the endpoint for a ServiceAccount that may do anything in {@code default}. */
    ApiServerEndpoint withToken() throws IOException, InterruptedException {
        endpoint.await(ACCOUNT);
        post("/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", BINDING);
        var response =
                client.getKubernetesSerialization()
                        .unmarshal(
                                client.raw(ACCOUNT + "/token", "POST", TOKEN_REQUEST),
                                TokenRequest.class);
        var authenticated =
                ApiServerEndpoint.of(endpoint.port(), kubeconfig, response.getStatus().getToken());
        authenticated.await(ACCOUNT);
        return authenticated;
    }

    /** Waits until the controllers have created the Pod of a new Deployment. */
    void awaitControllers(String name) throws IOException, InterruptedException {
        endpoint.await(ACCOUNT);
        createDeployment("default", name, 1);
        await(
                "the Pod of " + name,
                () -> !isEmpty("/api/v1/namespaces/default/pods?labelSelector=app%3D" + name));
    }

    void createDeployment(String namespace, String name, int replicas) {
        post(
                "/apis/apps/v1/namespaces/" + namespace + "/deployments",
                BenchmarkDeployments.simulated(name, replicas));
    }

    /** Creates a namespace with the label {@code benchmark}, and waits until it accepts Pods. */
    void createNamespace(String name) throws IOException, InterruptedException {
        post(
                "/api/v1/namespaces",
                """
                {"apiVersion":"v1","kind":"Namespace",
                 "metadata":{"name":"%s","labels":{"benchmark":""}}}
                """
                        .formatted(name));
        endpoint.await("/api/v1/namespaces/" + name + "/serviceaccounts/default");
    }

    void post(String path, String body) {
        if (client.raw(path, "POST", body) == null) {
            throw new IllegalStateException(path + " was not found");
        }
    }

    void awaitPod(String name, Predicate<Pod> condition) {
        client.pods()
                .inNamespace("default")
                .withName(name)
                .waitUntilCondition(
                        pod -> pod != null && condition.test(pod),
                        TIMEOUT.toSeconds(),
                        TimeUnit.SECONDS);
    }

    void deletePods() throws InterruptedException {
        client.pods().inNamespace("default").delete();
        await("the Pods' deletion", Duration.ofSeconds(1), () -> isEmpty(PODS + "?"));
    }

    /** Returns whether a list request with a query finds no object. */
    boolean isEmpty(String list) {
        return !client.raw(list + "&limit=1").contains("\"uid\"");
    }

    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        await(what, POLL_INTERVAL, condition);
    }

    static void await(String what, Duration interval, BooleanSupplier condition)
            throws InterruptedException {
        if (!Deadline.in(TIMEOUT).await(interval, condition)) {
            throw new IllegalStateException("timed out waiting for " + what);
        }
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @Override
    public void close() {
        client.close();
    }
}
