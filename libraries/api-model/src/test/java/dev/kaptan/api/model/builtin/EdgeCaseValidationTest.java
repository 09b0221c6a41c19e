package dev.kaptan.api.model.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests values that would break controllers or clients. */
class EdgeCaseValidationTest {

    private static final String JOB =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: %s}
            spec:
              completionMode: Indexed
              completions: %d
              template:
                spec:
                  restartPolicy: Never
                  containers: [{name: c, image: busybox}]
            """;

    @ParameterizedTest
    @CsvSource({
        "a.b, 3, a.b-2",
        "a23456789-123456789-123456789-123456789-123456789-123456789-1, 11,"
                + " a23456789-123456789-123456789-123456789-123456789-123456789-1-10"
    })
    void rejectsAnIndexedJobWhosePodsHaveNoValidHostname(
            String name, int completions, String last) {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(JOB.formatted(name, completions))))
                .contains("will not able to create pod with invalid DNS label: " + last);
    }

    @Test
    void acceptsAnIndexedJobWhosePodsHaveValidHostnames() {
        assertThat(
                        SampleObjects.validationErrors(
                                SampleObjects.defaulted(JOB.formatted("a-b", 11))))
                .doesNotContain("DNS label");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+12026-01-01T00:00:00Z", "-0001-01-01T00:00:00Z"})
    void rejectsTimestampsThatGoClientsCannotParse(String time) {
        var pod = pod("type: Ready, lastTransitionTime: '%s'", time);
        assertThatThrownBy(() -> SampleObjects.defaulted(pod))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("parsing time");
    }

    @Test
    void everyConditionHasATypeAndAStatusEvenIfEmpty() {
        var pod = SampleObjects.defaulted(pod("reason: %s", "Odd"));
        var condition = Json.objectsAt(pod, "status", "conditions").getFirst();
        assertThat(condition.path("type").stringValue()).isEmpty();
        assertThat(condition.path("status").stringValue()).isEmpty();
    }

    private static String pod(String condition, String value) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: p}
        spec: {containers: [{name: c, image: busybox}]}
        status: {conditions: [{%s}]}
        """
                .formatted(condition.formatted(value));
    }
}
