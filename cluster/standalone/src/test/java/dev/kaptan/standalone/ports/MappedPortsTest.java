package dev.kaptan.standalone.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.PortMapping;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class MappedPortsTest {
    private static final Service WEB =
            new ServiceBuilder()
                    .withNewMetadata()
                    .withName("web")
                    .withNamespace("n")
                    .withCreationTimestamp("2020-01-01T00:00:00Z")
                    .endMetadata()
                    .withNewSpec()
                    .withType("LoadBalancer")
                    .addToSelector("app", "web")
                    .withClusterIP("10.96.0.7")
                    .withClusterIPs("10.96.0.7")
                    .addNewPort()
                    .withProtocol("TCP")
                    .withPort(80)
                    .withNodePort(30080)
                    .endPort()
                    .endSpec()
                    .build();

    private static Pod hostPort(String node) {
        return new PodBuilder()
                .withNewSpec()
                .withNodeName(node)
                .addNewContainer()
                .addNewPort()
                .withProtocol("TCP")
                .withHostPort(80)
                .endPort()
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .endStatus()
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "8080:80, other, 8080/TCP 10.96.0.7:80",
        "8080:80, worker, 8080/TCP 10.0.0.2:80",
        "0.0.0.0:8080:30080, worker, 0.0.0.0:8080/TCP 10.96.0.7:80",
        "8080:80/udp, other, 8080/UDP 10.0.0.2:80",
        "8080:9000, other, 8080/TCP 10.0.0.2:9000"
    })
    void aHostPortComesBeforeAServiceAndThatBeforeTheNode(
            String option, String nodeOfPod, String expected) {
        var ports =
                new MappedPorts(
                        List.of(
                                new MappedPorts.Target(
                                        PortMapping.parse(option),
                                        8080,
                                        "worker",
                                        "10.0.0.2",
                                        false)));
        assertThat(ports.forwards(List.of(WEB), List.of(hostPort(nodeOfPod)), true))
                .extracting(PortForward::key)
                .containsExactly(expected);
    }

    @Test
    void aMappingToALoadBalancerKeepsItsSourceRanges() {
        var restricted =
                new ServiceBuilder(WEB)
                        .editSpec()
                        .withLoadBalancerSourceRanges("127.0.0.0/8")
                        .endSpec()
                        .build();
        var target =
                new MappedPorts.Target(
                        PortMapping.parse("0.0.0.0:8080:80"), 8080, "worker", "10.0.0.2", false);

        assertThat(new MappedPorts(List.of(target)).forwards(List.of(restricted), List.of(), true))
                .singleElement()
                .returns(List.of("127.0.0.0/8"), PortForward::sourceRanges)
                .returns(false, PortForward::admitsEveryClient);
    }

    @ParameterizedTest
    @CsvSource({
        "80, other, 80/TCP 10.96.0.7:80",
        "80, worker, ''",
        "30080, other, ''",
        "9000, other, ''"
    })
    void ofTheHostsOwnPortsOnlyALoadBalancersIsForwarded(
            int port, String nodeOfPod, String expected) {
        var target =
                new MappedPorts.Target(
                        PortMapping.parse(port + ":" + port), port, "worker", "10.0.0.2", true);
        var forwards =
                new MappedPorts(List.of(target))
                        .forwards(List.of(WEB), List.of(hostPort(nodeOfPod)), true);
        assertThat(String.join("", forwards.stream().map(PortForward::key).toList()))
                .isEqualTo(expected);
    }
}
