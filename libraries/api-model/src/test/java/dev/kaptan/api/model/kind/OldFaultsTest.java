package dev.kaptan.api.model.kind;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.Samples;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;

/** Objects that were stored before a rule existed. */
class OldFaultsTest {

    private static final String DEPLOYMENT =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: a, namespace: default}
            spec:
              selector: {matchLabels: {a: b}}
              template:
                metadata: {labels: {a: b}}
                spec:
                  dnsConfig: {nameservers: [%s]}
                  containers: [{name: a, image: b}]
            """;

    @Test
    void doNotStandInTheWayOfOtherChanges() {
        ObjectNode old = Samples.defaulted(DEPLOYMENT.formatted("nowhere"));
        assertThat(Samples.objections(old)).contains("nameservers[0]: Invalid value: \"nowhere\"");
        ObjectNode changed = old.deepCopy();
        Json.ensureObject(changed, "spec").put("replicas", 3);
        assertThat(Samples.objections(changed, old)).isEmpty();
    }

    @Test
    void areNotReplacedByNewOnes() {
        ObjectNode old = Samples.defaulted(DEPLOYMENT.formatted("nowhere"));
        assertThat(Samples.objections(Samples.defaulted(DEPLOYMENT.formatted("elsewhere")), old))
                .contains("nameservers[0]: Invalid value: \"elsewhere\"");
        assertThat(Samples.objections(Samples.defaulted(DEPLOYMENT.formatted("10.0.0.1")), old))
                .isEmpty();
    }

    @Test
    void doNotKeepDebuggersOut() {
        ObjectNode old =
                Samples.defaulted(
                        "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default}, spec:"
                                + " {dnsConfig: {nameservers: [nowhere]}, containers: [{name: a,"
                                + " image: b}]}}");
        ObjectNode debugged = old.deepCopy();
        Json.ensureObject(debugged, "spec")
                .putArray("ephemeralContainers")
                .addObject()
                .put("name", "debug")
                .put("image", "b");
        var part = Samples.kind("v1", "Pod").strategy().part("ephemeralcontainers");
        assertThat(Objects.requireNonNull(part).validate(debugged, old)).isEmpty();
    }
}
