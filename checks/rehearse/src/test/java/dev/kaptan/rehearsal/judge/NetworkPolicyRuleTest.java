package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

class NetworkPolicyRuleTest extends WrittenHistory {

    private static final String TO_8080 = "ports: [{protocol: TCP, port: 8080}]";

    private static ObjectNode server(String kind, String version, int port) {
        var pod =
                pod(
                        "a",
                        "containers: [{ports: [{name: http, protocol: TCP, containerPort: %d}]}]"
                                .formatted(port),
                        READY);
        Json.ensureObject(pod, "metadata", "labels").put("version", version);
        Json.objectsAt(pod, "metadata", "ownerReferences").getFirst().put("uid", kind + "web");
        return pod;
    }

    private static ObjectNode policy(String name, String labels, String rules) {
        return object(
                "networking.k8s.io/v1",
                "NetworkPolicy",
                name,
                "spec: {policyTypes: [Ingress], podSelector: {matchLabels: {%s}}, ingress: [%s]}"
                        .formatted(labels, rules));
    }

    private static ObjectNode allowing(String rule) {
        return policy("web", "app: web", "{" + rule + "}");
    }

    private static String from(String version) {
        return "from: [{podSelector: {matchLabels: {version: %s}}}]".formatted(version);
    }

    private String blocked() {
        return String.join(
                ", ", headings().stream().filter(each -> each.startsWith("blocked")).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{protocol: TCP, port: 8080}                | blocked Deployment/web",
                "{protocol: UDP, port: 9090}                | blocked Deployment/web",
                "{protocol: TCP, port: other}               | blocked Deployment/web",
                "{protocol: TCP, port: 9090}                | blocked Deployment/web?",
                "{protocol: TCP, port: http}                | ''",
                "{protocol: TCP, port: 8080, endPort: 9090} | ''",
                "{protocol: TCP}                            | ''"
            })
    void aPolicyMustFollowThePortOfAService(String port, String expected) {
        given(deployment(""), service("http"), server("Deployment", "a", 8080), allowing(TO_8080));
        write(server("Deployment", "a", 9090), allowing("ports: [" + port + "]"));

        assertThat(blocked()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"USER, blocked Deployment/web?", "CHART, blocked Deployment/web"})
    void aFirstPolicyMayCloseAPortOnlyIfTheUserAddsIt(Provenance.Author author, String expected) {
        provenance = Provenance.by(author);
        given(deployment(""), service("http"), server("Deployment", "a", 9090));
        write(allowing(TO_8080));

        assertThat(blocked()).isEqualTo(expected);
    }

    @Test
    void aPortThatWasAlreadyClosedIsNotReported() {
        given(deployment(""), service("http"), server("Deployment", "a", 9090), allowing(TO_8080));
        write(server("Deployment", "a", 9091));

        assertThat(blocked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b, a, blocked Deployment/web", "a, b, blocked Deployment/web?", "b, b, ''"})
    void aClientThatLosesItsLabelIsAFindingAndANarrowerPolicyAWarning(
            String label, String allowed, String expected) {
        given(
                deployment(""),
                service("http"),
                server("Deployment", "a", 8080),
                allowing(from("a")));
        write(server("Deployment", label, 8080), allowing(from(allowed)));

        assertThat(blocked()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "StatefulSet, 3, app: web, blocked StatefulSet/web",
        "StatefulSet, 1, app: web, blocked StatefulSet/web?",
        "Deployment, 3, app: web, blocked Deployment/web?",
        "StatefulSet, 3, app: other, ''"
    })
    void aPolicyThatSelectsTheVersionCutsOffTheOldPods(
            String kind, int replicas, String denied, String expected) {
        given(
                workload(kind, replicas, replicas, ""),
                service("http"),
                server(kind, "a", 8080),
                policy("deny", denied, ""),
                policy("web", "version: a", "{}"));
        write(server(kind, "b", 8080), policy("web", "version: b", "{}"));

        assertThat(blocked()).isEqualTo(expected);
    }
}
