package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A well-behaved client that loops continuously: it writes, lists, has a Pod scheduled, reads its
 * log and cleans up. A wrong or late response fails the test.
 */
final class CanaryClient implements AutoCloseable {

    private static final String NAMESPACE = "canary";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final MultiTenantCluster tenantCluster;
    private final KubernetesClient client;
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Thread thread;
    private volatile boolean closed;

    CanaryClient(MultiTenantCluster tenantCluster) {
        this.tenantCluster = tenantCluster;
        client =
                withLongConnectTimeout(
                        KubernetesClientFactory.open(
                                new Credentials.Kubeconfig(tenantCluster.kubeconfig()), NAMESPACE));
        client.namespaces()
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(NAMESPACE)
                                .endMetadata()
                                .build())
                .create();
        var accounts = client.serviceAccounts().inNamespace(NAMESPACE).withName("default");
        accounts.waitUntilCondition(
                account -> account != null,
                tenantCluster.podTimeout().toSeconds(),
                TimeUnit.SECONDS);
        thread = Thread.ofVirtual().name(NAMESPACE).start(this::runLoop);
    }

    /**
     * Only the duration of whole requests is asserted, not the connection time while all services
     * start.
     */
    private static KubernetesClient withLongConnectTimeout(KubernetesClient client) {
        try (client) {
            var config = client.getConfiguration();
            config.setConnectionTimeout(config.getRequestTimeout());
            return new KubernetesClientBuilder().withConfig(config).build();
        }
    }

    private void runLoop() {
        try {
            while (!closed) {
                round("n" + rounds.get());
                rounds.incrementAndGet();
            }
        } catch (RuntimeException | AssertionError e) {
            failure.set(e);
        }
    }

    private void round(String name) {
        var maps = client.configMaps().inNamespace(NAMESPACE);
        var pods = client.pods().inNamespace(NAMESPACE);
        request("create a ConfigMap", () -> maps.resource(map(name)).create());
        var listed = request("list ConfigMaps", () -> maps.list().getItems());
        assertThat(listed).extracting(each -> each.getMetadata().getName()).contains(name);
        request("create a Pod", () -> pods.resource(pod(name)).create());
        within(
                tenantCluster.podTimeout(),
                "run a Pod",
                () -> {
                    long end = System.nanoTime() + tenantCluster.podTimeout().toNanos();
                    while (!succeeded(pods.withName(name).get()) && System.nanoTime() < end) {
                        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                    }
                    return name;
                });
        var log = request("read a log", () -> pods.withName(name).getLog());
        assertThat(log).isEqualTo("sings " + name + "\n");
        request("delete a Pod", () -> pods.withName(name).delete());
        request("delete a ConfigMap", () -> maps.withName(name).delete());
    }

    private static boolean succeeded(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        assertThat(phase).as("phase of " + pod.getMetadata().getName()).isNotEqualTo("Failed");
        return "Succeeded".equals(phase);
    }

    private static ConfigMap map(String name) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addToData("round", name)
                .build();
    }

    private static Pod pod(String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy("Never")
                .addToNodeSelector("kubernetes.io/os", "linux")
                .addNewContainer()
                .withName("c")
                .withImage("busybox:1.36")
                .withArgs("echo", "sings", name)
                .endContainer()
                .endSpec()
                .build();
    }

    private <T> T request(String what, Supplier<T> request) {
        return within(tenantCluster.requestTimeout(), what, request);
    }

    private static <T> T within(Duration limit, String what, Supplier<T> work) {
        long start = System.nanoTime();
        T result = work.get();
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .as("time to " + what)
                .isLessThan(limit);
        return result;
    }

    /** Waits until a complete round that started after this call has succeeded. */
    void awaitHealthyRound() throws InterruptedException {
        int whole = rounds.get() + 2;
        while (failure.get() == null && rounds.get() < whole) {
            Thread.sleep(5);
        }
        if (failure.get() != null) {
            throw new AssertionError("the canary was not served", failure.get());
        }
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        thread.join();
        client.close();
    }
}
