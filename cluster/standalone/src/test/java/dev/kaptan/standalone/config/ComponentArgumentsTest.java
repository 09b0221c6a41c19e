package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

class ComponentArgumentsTest {

    private static ComponentArguments arguments(@Nullable StoreEndpoints etcd) {
        return arguments(etcd, 1);
    }

    private static ComponentArguments arguments(@Nullable StoreEndpoints etcd, int nodes) {
        return arguments(etcd, 1, nodes);
    }

    private static ComponentArguments arguments(
            @Nullable StoreEndpoints etcd, int members, int nodes) {
        return arguments(Path.of("/data"), etcd, members, nodes);
    }

    private static ComponentArguments arguments(
            Path directory, @Nullable StoreEndpoints etcd, int members, int nodes) {
        var options =
                new ClusterOptions(
                        directory,
                        6443,
                        2379,
                        members,
                        nodes,
                        new NodeEngine.Docker("unix:///docker.sock"),
                        ServiceNetwork.DEFAULT,
                        etcd);
        return new ComponentArguments(options, new ClusterPki(directory, Clock.systemUTC()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesTheApiOnTheBridgeAndKeepsOtherHostsOut() {
        assertThat(arguments(null).gateway())
                .contains(
                        "--kaptan.gateway.listen=127.0.0.1:6443",
                        "--kaptan.gateway.bridge-address=10.244.0.1");
        assertThat(arguments(null).agent(0))
                .contains("--kaptan.agent.service-proxy.allow-external-traffic=false");
    }

    @Test
    void disablesLeaderElectionWithTheBuiltInStore() {
        assertThat(arguments(null).scheduler()).contains("--kaptan.scheduler.leader-elect=false");
        assertThat(arguments(null).controllers())
                .contains("--kaptan.controller.leader-elect=false");
    }

    /** Another cluster process may be started on the same etcd, from another data directory. */
    @Test
    void enablesLeaderElectionWithAnExternalStore() {
        var shared =
                arguments(new StoreEndpoints(List.of(URI.create("http://10.0.0.1:2379")), null));
        assertThat(shared.scheduler()).contains("--kaptan.scheduler.leader-elect=true");
        assertThat(shared.controllers()).contains("--kaptan.controller.leader-elect=true");
    }

    /** Pods on two nodes may use the same host port. */
    @Test
    void eachOfSeveralNodesHasItsOwnAddress() {
        assertThat(arguments(null).agent(0))
                .contains("--kaptan.agent.listen=127.0.0.1:10250")
                .noneMatch(each -> each.startsWith("--kaptan.agent.host-port-address"));
        assumeThat(System.getProperty("os.name")).isEqualTo("Linux");
        assertThat(arguments(null, 2).agent(1))
                .contains(
                        "--kaptan.agent.listen=127.0.0.2:10260",
                        "--kaptan.agent.host-port-address=127.0.0.2");
    }

    @Test
    void theGatewayUsesAStoreClientCertificateOnlyIfGiven() {
        var uris = List.of(URI.create("https://10.0.0.1:2379"));
        var trusting = arguments(StoreEndpoints.of(uris, Path.of("/ca.crt"), null, null));
        assertThat(trusting.gateway())
                .contains("--kaptan.gateway.store.ca=/ca.crt")
                .noneMatch(each -> each.startsWith("--kaptan.gateway.store.certificate"))
                .noneMatch(each -> each.startsWith("--kaptan.gateway.store.key"));
        assertThat(arguments(null, 3, 1).gateway())
                .contains(
                        "--kaptan.gateway.store.ca=/data/pki/etcd/ca.crt",
                        "--kaptan.gateway.store.certificate=/data/pki/apiserver-etcd-client.crt",
                        "--kaptan.gateway.store.key=/data/pki/apiserver-etcd-client.key");
    }

    @Test
    void usesTheAdministratorsConfigFilesIfPresent(@TempDir Path directory) throws IOException {
        var arguments = arguments(directory, null, 1, 1);
        assertThat(arguments.gateway())
                .noneMatch(each -> each.startsWith("--kaptan.gateway.audit"));
        Files.writeString(directory.resolve("audit-webhook.yaml"), "");
        assertThat(arguments.gateway())
                .as("the start tells that there is no policy")
                .contains(
                        "--kaptan.gateway.audit.webhook.config-file="
                                + directory.resolve("audit-webhook.yaml"),
                        "--kaptan.gateway.audit.policy-file="
                                + directory.resolve("audit-policy.yaml"));
    }
}
