package dev.kaptan.cli.command;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.supervisor.install.AotCache;
import dev.kaptan.state.StateApplication;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A training run for the service image's AOT caches: the Spring Boot services on their default
 * ports. It is no subcommand, because the command must not reach Spring (ADR 92).
 */
public final class ServiceTraining {

    private static final String SERVER = "https://127.0.0.1:6443";
    private static final String STATE =
            """
            server.port=2381
            state.data-dir=~/state
            state.tls.certificate=~/pki/etcd/server.crt
            state.tls.key=~/pki/etcd/server.key
            state.tls.client-ca=~/pki/etcd/ca.crt
            """;
    private static final String GATEWAY =
            """
            gateway.advertise-address=127.0.0.1
            gateway.encryption-provider-config=~/pki/encryption.yaml
            gateway.service-account.signing-key=~/pki/sa.key
            gateway.tls.certificate=~/pki/apiserver.crt
            gateway.tls.key=~/pki/apiserver.key
            gateway.tls.client-ca=~/pki/ca.crt
            gateway.store.endpoints=https://127.0.0.1:2379
            gateway.store.certificate=~/pki/apiserver-etcd-client.crt
            gateway.store.key=~/pki/apiserver-etcd-client.key
            gateway.store.ca=~/pki/etcd/ca.crt
            gateway.kubelet.certificate=~/pki/apiserver-kubelet-client.crt
            gateway.kubelet.key=~/pki/apiserver-kubelet-client.key
            gateway.kubelet.ca=~/pki/ca.crt
            """;
    private static final String CONTROLLER = "client.kubeconfig=~/controller-manager.conf";
    private static final String SCHEDULER = "client.kubeconfig=~/scheduler.conf";
    private static final String AGENT =
            """
            client.kubeconfig=~/kubelet-node-1.conf
            agent.node-name=node-1
            agent.data-dir=~/agent
            agent.container-runtime-endpoint=unix://~/no-engine
            agent.tls.certificate=~/pki/kubelet-node-1.crt
            agent.tls.key=~/pki/kubelet-node-1.key
            agent.tls.client-ca=~/pki/ca.crt
            """;

    private ServiceTraining() {}

    /**
     * The first argument is a directory for keys and data, which the caller deletes. Without a
     * second, all five services run briefly in this JVM. The second is the image's entrypoint: each
     * service of the control plane then gets a JVM and a load, and writes its cache into the
     * directory.
     */
    public static void main(String[] args) throws Exception {
        try {
            run(Path.of(args[0]), args.length > 1 ? args[1] : null);
        } catch (Exception e) {
            // The threads of the services would keep the JVM running.
            System.err.println("The training failed: " + e);
            System.exit(1);
        }
        System.exit(0);
    }

    private static void run(Path directory, @Nullable String entrypoint) throws Exception {
        new ClusterPki(directory, Clock.systemUTC())
                .ensure(
                        new CertificateSubjects(
                                SERVER,
                                SERVER,
                                List.of("127.0.0.1"),
                                "10.96.0.1",
                                List.of(new CertificateSubjects.Node("node-1", List.of()))));
        var admin = directory.resolve("kubeconfig");
        Starter starter =
                entrypoint == null
                        ? (_, inThisJvm, properties) -> inThisJvm.apply(properties)
                        : (main, _, properties) -> record(entrypoint, main, properties, directory);
        try (var _ =
                        starter.start(
                                StateApplication.class,
                                StateApplication::start,
                                properties(STATE, directory));
                var _ =
                        starter.start(
                                GatewayApplication.class,
                                GatewayApplication::start,
                                properties(GATEWAY, directory))) {
            KaptanCommand.parserFor(List.of("await")).execute("await", "--kubeconfig=" + admin);
            try (var _ =
                            starter.start(
                                    ControllerApplication.class,
                                    ControllerApplication::start,
                                    properties(CONTROLLER, directory));
                    var _ =
                            starter.start(
                                    SchedulerApplication.class,
                                    SchedulerApplication::start,
                                    properties(SCHEDULER, directory));
                    var _ =
                            entrypoint == null
                                    ? AgentApplication.start(properties(AGENT, directory))
                                    : null;
                    var client = ApiClientFactory.client(admin)) {
                new TrainingWorkload(client, entrypoint != null).run();
            }
        }
    }

    private interface Starter {
        AutoCloseable start(
                Class<?> main, Function<String[], AutoCloseable> inThisJvm, String[] properties)
                throws IOException;
    }

    /** Starts a service whose JVM creates a cache when it is stopped. */
    private static AutoCloseable record(
            String entrypoint, Class<?> main, String[] properties, Path directory)
            throws IOException {
        var cache = "-XX:AOTCacheOutput=" + directory.resolve(main.getName() + ".aot");
        var command =
                new ArrayList<>(List.of("sh", entrypoint, cache, "-Xlog:aot=off,cds=off:stderr"));
        command.addAll(AotCache.TRAINING_COMPILER_OPTIONS);
        command.add(main.getName());
        command.addAll(List.of(properties));
        var service = new ProcessBuilder(command).inheritIO().start();
        return () -> {
            service.destroy();
            service.waitFor();
        };
    }

    /** Expands properties below {@code kaptan}, in which {@code ~} stands for the directory. */
    private static String[] properties(String lines, Path directory) {
        return lines.lines()
                .map(each -> each.startsWith("server.") ? each : "kaptan." + each)
                .map(each -> "--" + each.replace("~", directory.toString()))
                .toArray(String[]::new);
    }
}
