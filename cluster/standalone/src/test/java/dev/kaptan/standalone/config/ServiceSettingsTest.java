package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.gateway.GatewayProperties;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.state.client.StoreEndpoints;
import dev.kaptan.testing.SharedRsaKeys;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

@ExtendWith(SharedRsaKeys.class)
class ServiceSettingsTest {

    @TempDir static Path directory;

    @BeforeAll
    static void createKeys() throws IOException {
        var server = "https://127.0.0.1:6443";
        new ClusterPki(directory, Clock.systemUTC())
                .ensure(
                        new CertificateSubjects(
                                server, server, List.of("127.0.0.1"), "10.96.0.1", List.of()));
    }

    private static ServiceSettings settings(@Nullable StoreEndpoints etcd, int nodes) {
        return settings(etcd, 1, nodes);
    }

    private static ServiceSettings settings(@Nullable StoreEndpoints etcd, int members, int nodes) {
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
        return ServiceSettings.of(options, new ClusterPki(directory, Clock.systemUTC()));
    }

    private static ServiceSettings settings(Map<String, Object> variables) {
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
        ConfigurationPropertySources.attach(environment);
        var plain = settings(null, 1);
        return new ServiceSettings(plain.options(), plain.pki(), environment);
    }

    @Test
    void theEnvironmentSetsOnlyWhatTheClusterDoesNotDecide() {
        var agent =
                settings(Map.of("KAPTAN_AGENT_MAXPODS", "250", "KAPTAN_AGENT_NODENAME", "other"))
                        .agent(0, true)
                        .agent();
        assertThat(agent.maxPods()).isEqualTo(250);
        assertThat(agent.nodeName()).isEqualTo("node-1");
        assertThat(agent.clusterDomain()).isEqualTo("cluster.local");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesTheApiOnTheBridgeAndKeepsOtherHostsOut() {
        var settings = settings(null, 1);
        assertThat(settings.gateway().listen()).hasToString("127.0.0.1:6443");
        assertThat(settings.gateway().bridgeAddress()).isEqualTo("10.244.0.1");
        assertThat(settings.agent(0, true).serviceProxy().allowExternalTraffic()).isFalse();
    }

    @Test
    void disablesLeaderElectionWithTheBuiltInStore() {
        assertThat(settings(null, 1).scheduler().election()).isNull();
        assertThat(settings(null, 1).controllers().election()).isNull();
    }

    /** Another cluster process may be started on the same etcd, from another data directory. */
    @Test
    void enablesLeaderElectionWithAnExternalStore() {
        var shared =
                settings(new StoreEndpoints(List.of(URI.create("http://10.0.0.1:2379")), null), 1);
        assertThat(shared.scheduler().election()).isNotNull();
        assertThat(shared.controllers().election()).isNotNull();
    }

    /** Pods on two nodes may use the same host port. */
    @Test
    void eachOfSeveralNodesHasItsOwnAddress() {
        var only = settings(null, 1).agent(0, true).agent();
        assertThat(only.listen()).isEqualTo("127.0.0.1:10250");
        assertThat(only.hostPortAddress()).isNull();
        assumeThat(System.getProperty("os.name")).isEqualTo("Linux");
        var second = settings(null, 2).agent(1, false).agent();
        assertThat(second.listen()).isEqualTo("127.0.0.2:10260");
        assertThat(second.hostPortAddress()).isEqualTo("127.0.0.2");
    }

    @Test
    void theGatewayUsesAStoreClientCertificateOnlyIfGiven() {
        var uris = List.of(URI.create("https://10.0.0.1:2379"));
        var ca = directory.resolve("pki/etcd/ca.crt");
        assertThat(settings(StoreEndpoints.of(uris, ca, null, null), 1).gateway().store())
                .isEqualTo(
                        new GatewayProperties.Store(uris, null, null, ca, Duration.ofMinutes(5)));
        var own = settings(null, 3, 1).gateway().store();
        assertThat(own.ca()).isEqualTo(ca);
        assertThat(own.certificate()).hasFileName("apiserver-etcd-client.crt");
        assertThat(own.key()).hasFileName("apiserver-etcd-client.key");
    }

    @Test
    void usesTheAdministratorsConfigFilesIfPresent() throws IOException {
        assertThat(settings(null, 1).gateway().audit()).isNull();
        var webhook = Files.writeString(directory.resolve("audit-webhook.yaml"), "");
        assertThatThrownBy(() -> settings(null, 1).gateway())
                .rootCause()
                .hasMessageContaining("audit-policy.yaml");
        Files.writeString(directory.resolve("audit-policy.yaml"), "");
        assertThat(settings(null, 1).gateway().audit().webhook().configFile()).isEqualTo(webhook);
        Files.delete(webhook);
        Files.delete(directory.resolve("audit-policy.yaml"));
    }

    @Test
    void theStoreMemberOfAMultiNodeControlPlaneIsReachableFromOtherNodes() {
        var plane =
                new ControlPlaneConfig(
                        "192.0.2.2",
                        6443,
                        "second",
                        "10.244.0.0/16",
                        "kaptan",
                        List.of(URI.create("https://192.0.2.1:2379")),
                        true);
        var single = settings(null, 1);
        var options = single.options().with(plane);
        var settings = ServiceSettings.of(options, single.pki());

        var state = settings.state(options.storeMembers().getFirst(), "", false);

        assertThat(state.name()).isEqualTo("second");
        assertThat(state.peerListen()).isEqualTo("192.0.2.2:2380");
        assertThat(state.advertiseClientUrls()).containsExactly("https://192.0.2.2:2379");
        assertThat(settings.scheduler().election()).isNotNull();
        assertThat(settings.controllers().election()).isNotNull();
        assertThat(options.nodeNames()).containsExactly("second");
    }
}
