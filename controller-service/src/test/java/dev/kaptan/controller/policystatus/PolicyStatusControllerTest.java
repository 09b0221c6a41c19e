package dev.kaptan.controller.policystatus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ExpressionWarning;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

class PolicyStatusControllerTest {

    private static final String DEPLOYMENTS =
            "apiGroups: [apps], apiVersions: [v1], resources: [deployments]";

    private SimulatedCluster cluster;
    private long generation;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), PolicyStatusController::new);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Writes the next generation of one policy, and returns its warnings. */
    private List<String> warnings(String resources, String spec) {
        var yaml =
                """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: p}
                spec: {matchConstraints: {resourceRules: [{operations: [CREATE], %s}]}, %s}
                """
                        .formatted(resources, spec);
        cluster.client.resource(yaml).serverSideApply();
        Long expected = ++generation;
        var policy =
                cluster.eventually(
                        "generation " + expected + " is checked",
                        () ->
                                cluster.client
                                        .resources(ValidatingAdmissionPolicy.class)
                                        .withName("p")
                                        .get(),
                        found ->
                                found.getStatus() != null
                                        && expected.equals(
                                                found.getStatus().getObservedGeneration()));
        // As upstream, applying an empty typeChecking over one with warnings removes it.
        var checking = policy.getStatus().getTypeChecking();
        return checking == null
                ? List.of()
                : checking.getExpressionWarnings().stream()
                        .map(PolicyStatusControllerTest::text)
                        .toList();
    }

    private static String text(ExpressionWarning warning) {
        return warning.getFieldRef() + " " + warning.getWarning();
    }

    @Test
    void reportsTheWarningsOfEachGeneration() {
        assertThat(warnings(DEPLOYMENTS, "validations: [{expression: 'object.spec.copies > 1'}]"))
                .containsExactly(
                        """
                        spec.validations[0].expression apps/v1, Kind=Deployment: ERROR: <input>:1:12: undefined field 'copies'
                         | object.spec.copies > 1
                         | ...........^
                        """);
        assertThat(
                        warnings(
                                DEPLOYMENTS,
                                "validations: [{expression: 'true', messageExpression: '\"a\" +"
                                        + " object.spec.replicas'}]"))
                .singleElement()
                .asString()
                .startsWith("spec.validations[0].messageExpression ")
                .contains("applied to '(string, int)'");
        assertThat(
                        warnings(
                                DEPLOYMENTS,
                                "validations: [{expression:"
                                    + " 'object.spec.strategy.rollingUpdate.maxSurge == 1 && \"a\""
                                    + " in object.metadata.labels'}]"))
                .isEmpty();
    }

    @Test
    void checksParametersAndVariables() {
        assertThat(
                        warnings(
                                DEPLOYMENTS,
                                """
                                paramKind: {apiVersion: v1, kind: ConfigMap}, variables: [{name: limit, expression: params.data.limit}], \
                                validations: [{expression: 'object.spec.replicas < variables.limit'}]\
                                """))
                .singleElement()
                .asString()
                .contains("applied to '(int, string)'");
    }

    @Test
    void skipsWildcardsAndUnknownResources() {
        String wrong = "validations: [{expression: 'object.nothing == 1'}]";
        assertThat(warnings("apiGroups: ['*'], apiVersions: [v1], resources: [pods]", wrong))
                .isEmpty();
        assertThat(
                        warnings(
                                "apiGroups: [example.com], apiVersions: [v1], resources: [things]",
                                wrong))
                .isEmpty();
        assertThat(
                        warnings(
                                "apiGroups: [''], apiVersions: [v1], resources: [pods/status,"
                                        + " secrets, configmaps]",
                                wrong))
                .singleElement()
                .asString()
                .containsSubsequence("/v1, Kind=ConfigMap", "/v1, Kind=Secret")
                .doesNotContain("Pod");
    }

    /** The schema of this kind contains itself. */
    @Test
    void checksARecursiveKind() {
        assertThat(
                        warnings(
                                "apiGroups: [apiextensions.k8s.io], apiVersions: [v1], resources:"
                                        + " [customresourcedefinitions]",
                                "validations: [{expression:"
                                        + " 'object.spec.versions[0].schema.openAPIV3Schema.type =="
                                        + " 1'}]"))
                .hasSize(1);
    }
}
