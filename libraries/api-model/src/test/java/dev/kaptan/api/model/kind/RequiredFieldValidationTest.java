package dev.kaptan.api.model.kind;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;

class RequiredFieldValidationTest {

    private static final String VOLUME =
            """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: a}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              nfs: {%s}
            """;

    @Test
    void volumesMustSpecifyTheirLocation() {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(VOLUME.formatted("path: /a"))))
                .isEqualTo("spec.nfs.server: Required value");
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(VOLUME.formatted("path: /a, server: b"))))
                .isEmpty();
    }

    @Test
    void previouslyMissingFieldsMayStayMissing() {
        ObjectNode old = SampleObjects.defaulted(VOLUME.formatted("path: /a"));
        ObjectNode changed = old.deepCopy();
        ((ObjectNode) changed.path("metadata")).putObject("labels").put("a", "b");
        assertThat(SampleObjects.validationErrors(changed, old)).isEmpty();
    }

    @Test
    void previouslyInvalidFieldsMayStayInvalid() {
        ObjectNode old = SampleObjects.defaulted(VOLUME.formatted("path: a, server: b"));
        ((ObjectNode) old.path("spec"))
                .put("volumeAttributesClassName", "A b")
                .put("persistentVolumeReclaimPolicy", "Odd");
        ObjectNode changed = old.deepCopy();
        ((ObjectNode) changed.path("metadata")).putObject("labels").put("a", "b");
        assertThat(SampleObjects.validationErrors(old))
                .contains("spec.csi: Required value", "spec.nfs.path: Invalid value");
        assertThat(SampleObjects.validationErrors(changed, old)).isEmpty();
    }

    @Test
    void missingStructsAreValidatedAsEmpty() {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(
                                        """
                                        apiVersion: resource.k8s.io/v1
                                        kind: ResourceSlice
                                        metadata: {name: a}
                                        spec: {driver: a.b, allNodes: true}
                                        """)))
                .contains("spec.pool.name: Required value");
    }

    @Test
    void emptyNamesAreRejectedAsInvalid() {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(
                                        """
                                        apiVersion: node.k8s.io/v1
                                        kind: RuntimeClass
                                        metadata: {name: a}
                                        """)))
                .startsWith(
                        "handler: Invalid value: \"\": a lowercase RFC 1123 label must consist");
    }

    @Test
    void everyRequiredFieldExistsInTheSchema() {
        var fields = new HashSet<String>();
        var seen = new HashSet<String>();
        BuiltInKinds.kinds().all().forEach(kind -> collect(kind.schema(), fields, seen));
        assertThat(fields)
                .containsAll(RequiredFieldValidation.known())
                .containsAll(FieldFormatValidation.known());
    }

    private static void collect(@Nullable Schema schema, Set<String> fields, Set<String> seen) {
        if (schema == null || !schema.definition().isEmpty() && !seen.add(schema.definition())) {
            return;
        }
        schema.properties()
                .forEach((name, property) -> {
                    fields.add(schema.definition() + "." + name);
                    collect(property, fields, seen);
                });
        collect(schema.items(), fields, seen);
        collect(schema.additionalProperties(), fields, seen);
    }
}
