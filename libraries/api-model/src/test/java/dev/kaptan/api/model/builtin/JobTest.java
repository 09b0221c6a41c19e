package dev.kaptan.api.model.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.stream.Collectors;

class JobTest {

    private static final String TEMPLATE =
            "template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}";
    private static final String LABELLED =
            TEMPLATE.replace("template: {", "template: {metadata: {labels: {a: b}}, ");

    private static ObjectNode job(String spec) {
        ObjectNode job =
                SampleObjects.defaulted(
                        "{apiVersion: batch/v1, kind: Job, metadata: {name: j, namespace: d, uid: u-1}, spec: {%s}}"
                                .formatted(spec));
        SampleObjects.kindOf(job).strategy().prepareForCreate(job);
        return job;
    }

    @Test
    void defaultsToOneCompletionAndSixRetries() {
        ObjectNode spec = (ObjectNode) job(TEMPLATE).path("spec");
        assertThat(spec.path("completions").asInt()).isEqualTo(1);
        assertThat(spec.path("parallelism").asInt()).isEqualTo(1);
        assertThat(spec.path("backoffLimit").asInt()).isEqualTo(6);
        assertThat(spec.path("podReplacementPolicy").asString()).isEqualTo("TerminatingOrFailed");
        assertThat(job("parallelism: 3, " + TEMPLATE).path("spec").has("completions")).isFalse();
    }

    @Test
    void selectsItsPodsByItsUid() {
        ObjectNode job = job(TEMPLATE);
        assertThat(SampleObjects.validationErrors(job)).isEmpty();
        String label = "batch.kubernetes.io/controller-uid";
        assertThat(Json.text(job, "spec", "selector", "matchLabels", label)).isEqualTo("u-1");
        var labels = Json.at(job, "spec", "template", "metadata", "labels");
        assertThat(labels.path(label).asString()).isEqualTo("u-1");
        assertThat(labels.path("job-name").asString()).isEqualTo("j");
    }

    @Test
    void rejectsACustomSelectorUnlessItIsManual() {
        String own = "selector: {matchLabels: {a: b}}, ";
        assertThat(SampleObjects.validationErrors(job(own + LABELLED)))
                .contains("`selector` not auto-generated");
        assertThat(SampleObjects.validationErrors(job("manualSelector: true, " + own + LABELLED)))
                .isEmpty();
    }

    @Test
    void rejectsRestartPolicyAlways() {
        String always = TEMPLATE.replace("Never", "Always");
        assertThat(SampleObjects.validationErrors(job(always)))
                .isEqualTo(
                        "spec.template.spec.restartPolicy: Required value: valid values:"
                                + " \"OnFailure\", \"Never\"");
    }

    /** The rows are the responses of kube-apiserver 1.34. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | {matchLabels: {a: b}}                                       |
                    true  | {}                                                          |
                    true  | {matchLabels: {a: x}}                                       | spec.template.metadata.labels
                    true  | {matchExpressions: [{key: a, operator: NotIn, values: [b]}]} | spec.template.metadata.labels
                    true  | {matchExpressions: [{key: a, operator: In}]}                | spec.selector.matchExpressions[0].values
                    true  |                                                             | spec.selector spec.template.metadata.labels
                    false | {matchLabels: {a: x}}                                       | spec.selector spec.template.metadata.labels
                    false | {matchExpressions: [{key: c, operator: DoesNotExist}]}      |
                    """)
    void requiresTheSelectorToMatchItsPods(boolean manual, String selector, String rejected) {
        String own = selector == null ? "" : "selector: %s, ".formatted(selector);
        ObjectNode job = job("manualSelector: %s, %s%s".formatted(manual, own, LABELLED));
        assertThat(fields(SampleObjects.validationErrors(job))).isEqualTo(rejected);
    }

    /** Matches kube-apiserver 1.34, except for resources, which are mutable since 1.36. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"metadata":{"labels":{"a":null,"n":"m"},"annotations":{"a":"b"}}} |
                    {"metadata":{"labels":{"job-name":null}}} | spec.template.metadata.labels[job-name]
                    {"metadata":{"labels":{"batch.kubernetes.io/job-name":"x"}}} | spec.template.metadata.labels[batch.kubernetes.io/job-name]
                    {"metadata":{"labels":{"batch.kubernetes.io/controller-uid":null}}} | spec.template.metadata.labels[batch.kubernetes.io/controller-uid] spec.template.metadata.labels
                    {"metadata":{"name":"x"}} | spec.template
                    {"spec":{"nodeSelector":{"a":"b"},"tolerations":[{"operator":"Exists"}],"schedulingGates":[{"name":"g"}]}} |
                    {"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"preference":{}}]}}}} |
                    {"spec":{"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"a"}]}}}} | spec.template
                    {"spec":{"containers":[{"name":"c","image":"busybox","resources":{"requests":{"cpu":"1"}}}]}} |
                    {"spec":{"containers":[{"name":"c","image":"nginx"}]}} | spec.template
                    {"spec":{"priorityClassName":"x"}} | spec.template
                    """)
    void allowsSchedulingAndResourceChangesWhileSuspended(String change, String rejected) {
        ObjectNode old = job("suspend: true, " + LABELLED);
        ObjectNode job = patched(old, "{\"template\":%s}".formatted(change));
        assertThat(fields(SampleObjects.validationErrors(job, old))).isEqualTo(rejected);
        if (rejected == null) {
            assertThat(SampleObjects.validationErrors(old, job)).as("and back").isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | {} | spec.template
                    true  | {} |
                    true  | {"startTime":"2026-01-01T00:00:00Z"} | spec.template
                    true  | {"startTime":"2026-01-01T00:00:00Z","conditions":[{"type":"Suspended","status":"False"}]} | spec.template
                    true  | {"startTime":"2026-01-01T00:00:00Z","conditions":[{"type":"Suspended","status":"True"}],"active":1} | spec.template
                    true  | {"startTime":"2026-01-01T00:00:00Z","conditions":[{"type":"Suspended","status":"True"}]} |
                    """)
    void allowsTemplateChangesOnlyWhileIdle(boolean suspend, String status, String rejected) {
        ObjectNode old = job("suspend: %s, %s".formatted(suspend, TEMPLATE));
        old.set("status", Json.parse(status));
        ObjectNode job = patched(old, "{\"template\":{\"spec\":{\"nodeSelector\":{\"a\":\"b\"}}}}");
        assertThat(fields(SampleObjects.validationErrors(job, old))).isEqualTo(rejected);
    }

    @Test
    void reportsTheTemplateOfARunningJobAsImmutable() {
        ObjectNode changed = job(TEMPLATE.replace("busybox", "nginx"));
        assertThat(SampleObjects.validationErrors(changed, job(TEMPLATE)))
                .startsWith("spec.template: Invalid value")
                .endsWith("field is immutable");
    }

    @Test
    void keepsWhatItsOwnSelectorNeeds() {
        ObjectNode old =
                job(
                        "suspend: true, manualSelector: true, selector: {matchLabels: {a: b}}, "
                                + LABELLED);
        var relabelled = patched(old, "{\"template\":{\"metadata\":{\"labels\":{\"a\":\"c\"}}}}");
        assertThat(SampleObjects.validationErrors(relabelled, old))
                .isEqualTo(
                        "spec.template.metadata.labels: Invalid value: {\"a\":\"c\"}: `selector`"
                                + " does not match template `labels`");
        assertThat(
                        SampleObjects.validationErrors(
                                        patched(old, "{\"manualSelector\":false}"), old)
                                .lines())
                .containsExactly(
                        "spec.template.metadata.labels[controller-uid]: Required value: must be"
                                + " 'u-1'",
                        "spec.template.metadata.labels[job-name]: Required value: must be 'j'",
                        "spec.selector: Invalid value: {\"matchLabels\":{\"a\":\"b\"}}: `selector`"
                                + " not auto-generated");
    }

    @Test
    void allowsRemovingFinalizersWhenTheStoredSelectorMatchesNothing() {
        ObjectNode old = job("manualSelector: true, selector: {matchLabels: {a: x}}, " + LABELLED);
        ObjectNode job = old.deepCopy();
        Json.ensureObject(old, "metadata").putArray("finalizers").add("foregroundDeletion");
        assertThat(SampleObjects.validationErrors(job, old)).isEmpty();
    }

    private static ObjectNode patched(ObjectNode job, String spec) {
        return SampleObjects.defaulted(
                MergePatch.apply(job.deepCopy(), Json.parse("{\"spec\":%s}".formatted(spec)))
                        .toString());
    }

    /** Returns the fields that have errors, or null. */
    private static String fields(String objections) {
        return objections.isEmpty()
                ? null
                : objections
                        .lines()
                        .map(line -> line.split(": ")[0])
                        .collect(Collectors.joining(" "));
    }

    @Test
    void requiresAValidCronJobScheduleAndAKnownTimeZone() {
        String cronJob =
                "{apiVersion: batch/v1, kind: CronJob, metadata: {name: c, namespace: d}, spec:"
                        + " {schedule: '%s', timeZone: %s, jobTemplate: {spec: {%s}}}}";
        var good =
                SampleObjects.defaulted(cronJob.formatted("0 3 * * *", "Europe/Berlin", TEMPLATE));
        assertThat(SampleObjects.validationErrors(good)).isEmpty();
        assertThat(Json.at(good, "spec", "jobTemplate", "spec").has("completions")).isFalse();
        var wrong =
                SampleObjects.defaulted(cronJob.formatted("61 * * * *", "Europe/Bonn", TEMPLATE));
        assertThat(SampleObjects.validationErrors(wrong))
                .contains("end of range (61) above maximum (59): 61")
                .contains("unknown time zone Europe/Bonn");
    }
}
