package dev.kaptan.exploration.process;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.exploration.run.Testbed;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.process.ProcessTree;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** The cluster of one run, and the means by which processes reach it. */
final class ProcessTestbed implements Testbed {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    final ProcessTestbeds shared;
    final Lane lane;
    private final TestCluster cluster;
    private final Cleanups end;
    private final OutputTail output = new OutputTail();
    private final String namespace;
    private final Path certificates;
    private final PodEnvironment environment;

    /**
     * @param end runs when this is closed
     */
    ProcessTestbed(ProcessTestbeds shared, Lane lane, TestCluster cluster, Cleanups end)
            throws IOException {
        this.shared = shared;
        this.lane = lane;
        this.cluster = cluster;
        this.end = end;
        namespace = shared.manifests.namespace();
        lane.operator().reset();
        lane.test().reset();
        var temporary = lane.operator().temporary();
        var ofControllerRuntime =
                Files.createDirectories(temporary.resolve("k8s-webhook-server/serving-certs"));
        write(ofControllerRuntime, shared.webhookFiles);
        certificates =
                Objects.requireNonNullElse(
                        shared.program.certificateDirectory(), ofControllerRuntime);
        var deployment = shared.manifests.deployment();
        environment =
                deployment == null
                        ? PodEnvironment.NONE
                        : PodEnvironment.of(
                                deployment,
                                cluster.client(
                                        Caller.administrator(
                                                ClusterGateway.SETUP, Caller.Role.SETUP)),
                                namespace,
                                temporary.resolve("volumes"),
                                certificates);
    }

    /** The directory is in one that only this user can enter. */
    private static void write(Path directory, Map<String, String> files) throws IOException {
        for (var file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    @Override
    public TestCluster cluster() {
        return cluster;
    }

    @Override
    public User operatorUser() {
        return shared.manifests.roles().user();
    }

    @Override
    public OperatorInstance newOperator(Caller caller) {
        return new OperatorProcess(this, cluster.handler(caller));
    }

    /** Starts the operator, which reaches a handler both by its kubeconfig and as a Pod would. */
    ProcessTree launch(RequestHandler handler) throws IOException {
        var sandbox = lane.operator();
        var command =
                shared.program.with(environment.arguments()).stream()
                        .map(each -> each.replace("{certs}", certificates.toString()))
                        .toList();
        var variables = new HashMap<>(environment.variables());
        if (shared.namespaces.areAvailable()) {
            var token = newToken();
            shared.endpoint.acceptToken(token, handler, end);
            write(
                    sandbox.serviceAccount(),
                    Map.of(
                            "token",
                            token,
                            "namespace",
                            namespace,
                            "ca.crt",
                            shared.endpoint.authorityPem()));
            variables.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
            variables.put("KUBERNETES_SERVICE_PORT", Integer.toString(shared.endpoint.port()));
        }
        var network = lane.network();
        var words = new ArrayList<>(network == null ? List.of() : network.entry());
        words.addAll(shared.namespaces.withFiles(sandbox, files(), command));
        return sandbox.start(
                words, variables, shared.endpoint.kubeconfig(handler, namespace, end), output);
    }

    /** Returns the operator's volumes, and with real nodes the DNS settings of a Pod. */
    private Map<String, Path> files() throws IOException {
        var files = new HashMap<>(environment.mounts());
        if (shared.realNodes != null) {
            var settings =
                    """
                    nameserver %s
                    search %s.svc.cluster.local svc.cluster.local cluster.local
                    options ndots:5
                    """
                            .formatted(shared.realNodes.network().clusterDns(), namespace);
            files.put(
                    "/etc/resolv.conf",
                    Files.writeString(
                            lane.operator().temporary().resolve("resolv.conf"), settings));
        }
        return files;
    }

    /**
     * A scenario may have deleted the ServiceAccount with its namespace. The kubeconfig still works
     * then.
     */
    private String newToken() {
        try {
            var path =
                    "/api/v1/namespaces/%s/serviceaccounts/%s/token"
                            .formatted(namespace, shared.manifests.roles().account());
            return Json.text(cluster.gateway().post(path, "{\"spec\":{}}"), "status", "token");
        } catch (ApiException deleted) {
            return UUID.randomUUID().toString();
        }
    }

    @Override
    public void test(Runnable healthCheck) throws IOException, InterruptedException {
        var printed = new OutputTail();
        var timeout = shared.program.testTimeout();
        var kubeconfig =
                shared.endpoint.kubeconfig(
                        cluster.handler(Caller.administrator("test", Caller.Role.CLIENT)),
                        namespace,
                        end);
        var tree =
                lane.test()
                        .start(
                                List.of("sh", "-c", Objects.requireNonNull(shared.program.test())),
                                Map.of(),
                                kubeconfig,
                                printed);
        try {
            var exit = tree.onExit();
            var deadline = Deadline.in(timeout);
            while (!exit.isDone() && deadline.pause(POLL_INTERVAL)) {
                healthCheck.run();
            }
            if (exit.getNow(-1) != 0) {
                var what =
                        exit.isDone()
                                ? "exited with code " + exit.join()
                                : "did not end within " + GoDuration.format(timeout);
                throw new RunFailure(
                        RunFailure.Reason.TEST_FAILS,
                        ("The test " + what + ".\n" + OutputTail.lastLines(printed.text()))
                                .strip());
            }
        } finally {
            lane.test().kill(tree);
        }
    }

    @Override
    public String diagnostics(RunPlan.Key run, boolean failed) {
        return output.text();
    }

    @Override
    public void close() {
        end.close();
    }
}
