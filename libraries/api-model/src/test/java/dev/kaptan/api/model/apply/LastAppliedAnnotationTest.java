package dev.kaptan.api.model.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.Status.Cause;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the migration from client-side to server-side apply against the results of upstream's field
 * manager.
 */
class LastAppliedAnnotationTest {

    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String DEPLOYMENT =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: d, labels: {app: %1$s}}
            spec:
              replicas: %2$d
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec: {containers: [{name: c, image: %3$s}]}
            """;

    private static FieldManager manager(String name, String subresource) {
        Kind kind = SampleObjects.kind("apps/v1", "Deployment");
        var writer = new WriteInfo(name, subresource, "apps/v1", "2026-01-01T00:00:00Z");
        return new FieldManager(new SingleVersionConverter("apps/v1", kind.schema()), writer);
    }

    private static ObjectNode deployment(String label, int replicas, String image) {
        return SampleObjects.tree(DEPLOYMENT.formatted(label, replicas, image));
    }

    /** Returns an object that was modified after a client-side apply. */
    private static ObjectNode written(ObjectNode object, String lastApplied) {
        Json.ensureObject(object, "metadata", "annotations").put(ANNOTATION, lastApplied);
        manager("kubectl-client-side-apply", "").update(null, object);
        return object;
    }

    private static ObjectNode unchanged(String label, int replicas, String image) {
        ObjectNode object = deployment(label, replicas, image);
        return written(object, object.toString());
    }

    private static String lastApplied(ObjectNode object) {
        return Json.text(object, "metadata", "annotations", ANNOTATION);
    }

    @Test
    void kubectlTakesOverWhatClientSideApplyWrote() {
        ObjectNode desired = deployment("b", 2, "two");
        ObjectNode object = manager("kubectl", "").apply(unchanged("a", 1, "one"), desired, false);
        assertThat(object.path("spec")).isEqualTo(desired.path("spec"));
        assertThat(lastApplied(object))
                .as("sorted, as client-side apply writes it")
                .startsWith("{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{")
                .contains("\"spec\":{\"replicas\":2,\"selector\":")
                .endsWith("}\n");
    }

    @Test
    void fieldsChangedSinceStillConflict() {
        String before = deployment("a", 1, "one").toString();
        ObjectNode live = written(deployment("a", 5, "other"), before);
        var conflict =
                catchThrowableOfType(
                        ApplyConflictException.class,
                        () -> manager("kubectl", "").apply(live, deployment("b", 2, "two"), false));
        assertThat(conflict.causes())
                .extracting(Cause::field)
                .containsExactly(
                        ".spec.replicas", ".spec.template.spec.containers[name=\"c\"].image");
        assertThat(conflict).hasMessageStartingWith("Apply failed with 2 conflicts: ");
    }

    @Test
    void otherManagersCannotTakeOverThroughTheAnnotation() {
        ObjectNode live = unchanged("a", 1, "one");
        var conflict =
                catchThrowableOfType(
                        ApplyConflictException.class,
                        () -> manager("helm", "").apply(live, deployment("b", 2, "two"), false));
        assertThat(conflict.causes())
                .extracting(Cause::field)
                .containsExactlyInAnyOrder(
                        ".metadata.labels.app",
                        ".spec.replicas",
                        ".spec.selector",
                        ".spec.template.metadata.labels.app",
                        ".spec.template.spec.containers[name=\"c\"].image");
        ObjectNode forced = manager("helm", "").apply(live, deployment("b", 2, "two"), true);
        assertThat(lastApplied(forced)).isEqualTo(lastApplied(live));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "null",
                "[]",
                "{\"apiVersion\":\"extensions/v1beta1\",\"spec\":{\"replicas\":1}}",
                "{\"apiVersion\":\"apps/v1\",\"spec\":{\"replicas\":1,\"nothing\":1}}",
                "{\"apiVersion\":\"apps/v1\",\"spec\":\"of another type\"}",
            })
    void anUnusableAnnotationPermitsNoTakeover(String text) {
        ObjectNode live = written(deployment("a", 1, "one"), text);
        assertThatThrownBy(
                        () -> manager("kubectl", "").apply(live, deployment("a", 2, "one"), false))
                .isInstanceOf(ApplyConflictException.class)
                .hasMessageContaining(".spec.replicas");
    }

    @Test
    void anObjectWithoutTheAnnotationGetsNone() {
        ObjectNode live = deployment("a", 1, "one");
        manager("kubectl-create", "").update(null, live);
        ObjectNode object = manager("kubectl", "").apply(live, deployment("a", 1, "one"), false);
        assertThat(Json.at(object, "metadata").has("annotations")).isFalse();
    }

    @Test
    void anAnnotationThatWouldBeTooLargeIsRemoved() {
        ObjectNode desired = deployment("a", 1, "one");
        Json.ensureObject(desired, "metadata", "annotations").put("more", "x".repeat(200_000));
        ObjectNode object = manager("kubectl", "").apply(unchanged("a", 1, "one"), desired, false);
        assertThat(Json.at(object, "metadata", "annotations").propertyNames())
                .containsExactly("more");
    }

    @Test
    void applyingASubresourceKeepsTheAnnotation() {
        ObjectNode live = unchanged("a", 1, "one");
        ObjectNode status =
                SampleObjects.tree(
                        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, status:"
                                + " {replicas: 1}}");
        ObjectNode object = manager("kubectl", "status").apply(live, status, false);
        assertThat(lastApplied(object)).isEqualTo(lastApplied(live));
    }
}
