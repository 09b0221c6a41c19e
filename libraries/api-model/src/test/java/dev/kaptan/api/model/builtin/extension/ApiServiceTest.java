package dev.kaptan.api.model.builtin.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.table.TableConverter;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;

/** The expected values are responses of kube-apiserver 1.34.3. */
class ApiServiceTest {

    private static ObjectNode apiService(String name, String spec) {
        return SampleObjects.defaulted(
                """
                apiVersion: apiregistration.k8s.io/v1
                kind: APIService
                metadata: {name: %s, creationTimestamp: "2026-01-01T00:00:00Z"}
                spec: {%s}
                """
                        .formatted(name, spec));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "v1.a.io | group: a.io, version: v1, groupPriorityMinimum: 1, versionPriority: 1 |",
                "v1.     | version: v1, groupPriorityMinimum: 18000, versionPriority: 1 |",
                "v1.a.io | group: a.io, version: v1 | spec.groupPriorityMinimum: Invalid value: 0:"
                    + " must be positive and less than 20000;spec.versionPriority: Invalid value:"
                    + " 0: must be positive and less than 1000",
                "bad     | group: a.io, version: v1, groupPriorityMinimum: 1, versionPriority: 1"
                        + " | metadata.name: Invalid value: \"bad\": must be"
                        + " `spec.version+\".\"+spec.group`: \"v1.a.io\"",
                "v2.     | version: v2, groupPriorityMinimum: 1, versionPriority: 1"
                        + " | spec.group: Required value: only v1 may have an empty group and it"
                        + " better be legacy kube",
                "v1.a.io | group: a.io, version: v1, groupPriorityMinimum: 1, versionPriority: 1,"
                    + " insecureSkipTLSVerify: true | spec.insecureSkipTLSVerify: Invalid value:"
                    + " true: local APIServices may not have insecureSkipTLSVerify",
                "v1.a.io | group: a.io, version: v1, groupPriorityMinimum: 1, versionPriority: 1,"
                    + " caBundle: YQ==, insecureSkipTLSVerify: true, service: {port: 70000} |"
                    + " spec.service.namespace: Required value;spec.service.name: Required"
                    + " value;spec.service.port: Invalid value: 70000: port is not valid: must be"
                    + " between 1 and 65535, inclusive;spec.insecureSkipTLSVerify: Invalid value:"
                    + " true: may not be true if caBundle is present",
            })
    void reportsUpstreamsValidationMessages(String name, String spec, String objections) {
        assertThat(SampleObjects.validationErrors(apiService(name, spec)).replace("\n", ";"))
                .isEqualTo(objections == null ? "" : objections);
    }

    @Test
    void isAvailableImmediatelyWithoutAService() {
        ObjectNode local =
                apiService(
                        "v1.a.io",
                        "group: a.io, version: v1, groupPriorityMinimum: 1, versionPriority: 1");
        new ApiServiceStrategy().prepareForCreate(local);

        assertThat(cells(local)).startsWith("[\"v1.a.io\",\"Local\",\"True\"");
        assertThat(Json.at(local, "status", "conditions").path(0).path("reason").asString())
                .isEqualTo("Local");
    }

    @Test
    void showsWhyAServiceIsNotAvailable() {
        ObjectNode remote =
                apiService(
                        "v1.a.io", "group: a.io, version: v1, service: {name: s, namespace: ns}");
        assertThat(Json.at(remote, "spec", "service", "port").asInt()).isEqualTo(443);
        assertThat(cells(remote)).startsWith("[\"v1.a.io\",\"ns/s\",\"Unknown\"");

        Json.ensureObject(remote, "status")
                .putArray("conditions")
                .addObject()
                .put("type", "Available")
                .put("status", "False")
                .put("reason", "ServiceNotFound");
        assertThat(cells(remote)).startsWith("[\"v1.a.io\",\"ns/s\",\"False (ServiceNotFound)\"");
    }

    private static String cells(ObjectNode apiService) {
        return TableConverter.cells(SampleObjects.kindOf(apiService), apiService, Instant.EPOCH)
                .toString();
    }
}
