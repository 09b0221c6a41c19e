package dev.kaptan.benchmarks.servers;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * Sends requests to a gateway in this JVM, whose store is in memory, and prints the microseconds of
 * CPU time for each. It runs on the jars of any build, so it uses only what they have in common.
 * The arguments are a cluster's data directory, the number of requests, and whether to add an idle
 * plugin.
 */
final class InProcessRequests {

    static final List<String> KINDS = List.of("get", "update", "create-and-delete");

    private InProcessRequests() {}

    public static void main(String... arguments) throws InterruptedException {
        var data = Path.of(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        var local = new InProcessGateway();
        startGateway(data.resolve("pki"), local, Boolean.parseBoolean(arguments[2]));
        var client =
                KubernetesClientFactory.open(
                        new Credentials.Kubeconfig(data.resolve("kubeconfig")),
                        "benchmark",
                        new Interceptor() {},
                        local);
        var leases = client.leases().inNamespace("default");
        Lease[] stored = {leases.resource(lease("stored")).create()};
        List<Runnable> requests =
                List.of(
                        () -> leases.withName("stored").get(),
                        () -> {
                            var spec = stored[0].getSpec();
                            spec.setLeaseTransitions(spec.getLeaseTransitions() + 1);
                            stored[0] = leases.resource(stored[0]).update();
                        },
                        () -> {
                            leases.resource(lease("brief")).create();
                            leases.withName("brief").delete();
                        });
        for (var request : requests) {
            measure(request, count);
        }
        for (int i = 0; i < KINDS.size(); i++) {
            System.out.println(KINDS.get(i) + "=" + measure(requests.get(i), count));
        }
        System.exit(0);
    }

    private static Lease lease(String name) {
        return new LeaseBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("benchmark")
                .withLeaseTransitions(0)
                .endSpec()
                .build();
    }

    /** Loaded only on request, because older builds have no plugins. */
    private static final class IdlePlugin implements ValidatingAdmissionPlugin {
        @Override
        public boolean handles(Operation operation) {
            return false;
        }

        @Override
        public void validate(AdmissionRequest request) {}
    }

    private static void startGateway(Path pki, InProcessGateway local, boolean plugin) {
        var beans =
                new SpringApplicationRunListener() {
                    @Override
                    public void contextPrepared(ConfigurableApplicationContext context) {
                        context.getBeanFactory().registerSingleton("local", local);
                        if (plugin) {
                            context.getBeanFactory().registerSingleton("idle", new IdlePlugin());
                        }
                        context.getBeanFactory()
                                .registerSingleton(
                                        "memory", new InMemoryKeyValueStore(Clock.systemUTC()));
                    }
                };
        SpringApplication.withHook(
                application -> beans,
                () ->
                        GatewayApplication.start(
                                "--kaptan.gateway.listen=127.0.0.1:0",
                                "--kaptan.gateway.tls.certificate=" + pki.resolve("apiserver.crt"),
                                "--kaptan.gateway.tls.key=" + pki.resolve("apiserver.key"),
                                "--kaptan.gateway.tls.client-ca=" + pki.resolve("ca.crt"),
                                "--kaptan.gateway.store.endpoints=http://127.0.0.1:1",
                                "--kaptan.gateway.service-account.signing-key="
                                        + pki.resolve("sa.key")));
    }

    /** Sends the requests from a virtual thread, as the components do. */
    private static double measure(Runnable request, int count) throws InterruptedException {
        long before = cpuNanos();
        var task =
                new FutureTask<>(
                        () -> {
                            for (int i = 0; i < count; i++) {
                                request.run();
                            }
                        },
                        true);
        Thread.ofVirtual().start(task).join();
        task.resultNow();
        return (cpuNanos() - before) / 1e3 / count;
    }

    /**
     * Sums all Java threads. That excludes the JIT compiler, and the collector, which mostly copies
     * the store's history.
     */
    private static long cpuNanos() {
        var threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds()).map(threads::getThreadCpuTime).sum();
    }
}
