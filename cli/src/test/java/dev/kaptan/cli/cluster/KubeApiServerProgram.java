package dev.kaptan.cli.cluster;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.standalone.engine.NodeEngine;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The contract for a program that takes kube-apiserver's flags. */
abstract class KubeApiServerProgram extends HandlerChainContract.OverHttp {

    private final List<Process> processes = new ArrayList<>();
    private Path directory;

    /** Returns the program with its own flags. It may {@link #launch} others first. */
    abstract List<String> command(FreePorts ports) throws IOException;

    @Override
    KubernetesClient connect() throws IOException {
        directory = Files.createTempDirectory(Path.of("target"), "contract").toAbsolutePath();
        var options = FreePorts.options(directory, 1, new NodeEngine.Docker("unused"));
        var pki = ScriptedComponents.newPki(options);
        var command = new ArrayList<>(command(new FreePorts(options.port(), options.statePort())));
        command.addAll(
                List.of(
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--secure-port=" + options.port(),
                        "--tls-cert-file=" + pki.file("apiserver.crt"),
                        "--tls-private-key-file=" + pki.file("apiserver.key"),
                        "--client-ca-file=" + pki.file("ca.crt"),
                        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                        "--service-account-key-file=" + pki.file("sa.pub"),
                        "--service-account-signing-key-file=" + pki.file("sa.key"),
                        "--service-cluster-ip-range=10.96.0.0/16",
                        "--authorization-mode=RBAC"));
        launch(command);
        return KubernetesClientFactory.open(
                new Credentials.Kubeconfig(pki.kubeconfig("kubeconfig")), "contract");
    }

    void launch(List<String> command) throws IOException {
        processes.addFirst(
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(processes.size() + ".log").toFile())
                        .start());
    }

    @Override
    void disconnect() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
