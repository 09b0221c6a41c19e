package dev.kaptan.cli.command;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.standalone.api.ApiClientFactory;
import dev.kaptan.state.StateApplication;

import java.nio.file.Path;
import java.util.List;

/**
 * The training run for the service image's AOT cache: the five Spring Boot services in one JVM, on
 * their default ports. It is no subcommand, because the command must not reach Spring (ADR 92).
 */
public final class ServiceTraining {

    private static final String SERVER = "https://127.0.0.1:6443";
    private static final String STATE =
            """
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

    /** The argument is a directory for keys and data, which the caller deletes. */
    public static void main(String[] args) throws Exception {
        try {
            run(Path.of(args[0]));
        } catch (Exception e) {
            // The threads of the services would keep the JVM running.
            System.err.println("The training failed: " + e);
            System.exit(1);
        }
        System.exit(0);
    }

    private static void run(Path directory) throws Exception {
        var pki = new PkiCommand();
        pki.out = directory;
        pki.server = SERVER;
        pki.internalServer = SERVER;
        pki.hosts = List.of("127.0.0.1");
        pki.serviceAddress = "10.96.0.1";
        pki.nodes = List.of("node-1");
        pki.call();
        var admin = directory.resolve("kubeconfig");
        try (var _ = StateApplication.start(properties(STATE, directory));
                var _ = GatewayApplication.start(properties(GATEWAY, directory))) {
            KaptanCommand.parserFor(List.of("await")).execute("await", "--kubeconfig=" + admin);
            try (var _ = ControllerApplication.start(properties(CONTROLLER, directory));
                    var _ = SchedulerApplication.start(properties(SCHEDULER, directory));
                    var _ = AgentApplication.start(properties(AGENT, directory));
                    var client = ApiClientFactory.client(admin)) {
                new TrainingWorkload(client).run();
            }
        }
    }

    /** Expands properties below {@code kaptan}, in which {@code ~} stands for the directory. */
    private static String[] properties(String lines, Path directory) {
        return lines.lines()
                .map(each -> "--kaptan." + each.replace("~", directory.toString()))
                .toArray(String[]::new);
    }
}
