package dev.kaptan.api.model.kind;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;

/** Tests updates of objects that were stored before a validation rule existed. */
class PreexistingErrorsTest {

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
    void doNotBlockOtherChanges() {
        ObjectNode old = SampleObjects.defaulted(DEPLOYMENT.formatted("nowhere"));
        assertThat(SampleObjects.validationErrors(old))
                .contains("nameservers[0]: Invalid value: \"nowhere\"");
        ObjectNode changed = old.deepCopy();
        Json.ensureObject(changed, "spec").put("replicas", 3);
        assertThat(SampleObjects.validationErrors(changed, old)).isEmpty();
    }

    @Test
    void cannotBeReplacedByNewErrors() {
        ObjectNode old = SampleObjects.defaulted(DEPLOYMENT.formatted("nowhere"));
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(DEPLOYMENT.formatted("elsewhere")), old))
                .contains("nameservers[0]: Invalid value: \"elsewhere\"");
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(DEPLOYMENT.formatted("10.0.0.1")), old))
                .isEmpty();
    }

    @Test
    void doNotBlockDebugContainers() {
        ObjectNode old =
                SampleObjects.defaulted(
                        "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default}, spec:"
                                + " {dnsConfig: {nameservers: [nowhere]}, containers: [{name: a,"
                                + " image: b}]}}");
        ObjectNode debugged = old.deepCopy();
        Json.ensureObject(debugged, "spec")
                .putArray("ephemeralContainers")
                .addObject()
                .put("name", "debug")
                .put("image", "b");
        var part =
                SampleObjects.kind("v1", "Pod")
                        .strategy()
                        .subresourceStrategy("ephemeralcontainers");
        Field pod = Field.of(debugged);
        Objects.requireNonNull(part).validate(pod, Field.of(old));
        assertThat(pod.causes()).isEmpty();
    }
}
