package dev.kaptan.api.engine.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares results with recorded responses of upstream's {@code pod-security-admission}. */
class UpstreamPodSecurityTest {

    /** The release of the recorded rows; later releases have more checks. */
    private static final int NEWEST_MINOR = 36;

    private static List<ObjectNode> rows(String file) throws IOException {
        try (var in = UpstreamPodSecurityTest.class.getResourceAsStream("/upstream/" + file)) {
            return Json.objectsAt(Json.parseObject(in.readAllBytes()), "cases");
        }
    }

    @TestFactory
    Stream<DynamicTest> levels() throws IOException {
        return rows("pod-security.json").stream()
                .map(row ->
                        DynamicTest.dynamicTest(
                                Json.text(row, "title"),
                                () ->
                                        Json.objectsAt(row, "answers")
                                                .forEach(response ->
                                                        check(row.path("pod"), response))));
    }

    private static void check(JsonNode pod, ObjectNode response) {
        var level = PodSecurityLevel.valueOf(Json.text(response, "level").toUpperCase(Locale.ROOT));
        String expected = Json.text(response, "answer").replaceFirst("^allowed$", "");
        versions(Json.text(response, "versions"))
                .map(version -> new LevelVersion(level, version))
                .forEach(requested ->
                        assertThat(
                                        PodSecurityStandards.violations(requested, pod).stream()
                                                .map(PodSecurityViolation::toString)
                                                .collect(Collectors.joining(", ")))
                                .as(requested.toString())
                                .isEqualTo(expected));
    }

    /** {@code all}, {@code v1.22}, {@code v1.8 to v1.18}, {@code v1.22 to latest}. */
    private static Stream<String> versions(String range) {
        String[] ends = (range.equals("all") ? "v1.0 to latest" : range).split(" to ");
        String last = ends[ends.length - 1];
        var numbered =
                IntStream.rangeClosed(minor(ends[0]), minor(last)).mapToObj(minor -> "v1." + minor);
        return last.equals("latest") ? Stream.concat(numbered, Stream.of("latest")) : numbered;
    }

    private static int minor(String version) {
        return version.equals("latest") ? NEWEST_MINOR : Integer.parseInt(version.substring(3));
    }

    @TestFactory
    Stream<DynamicTest> decisions() throws IOException {
        return rows("pod-security-admission.json").stream()
                .map(row ->
                        DynamicTest.dynamicTest(
                                Json.text(row, "title"),
                                () ->
                                        assertThat(toRecordedForm(row, decide(row)))
                                                .isEqualTo(row.path("answer"))));
    }

    private static PodSecurityEvaluator admission(String defaults) {
        var level =
                defaults.isEmpty()
                        ? PodSecurityLevel.PRIVILEGED
                        : PodSecurityLevel.valueOf(defaults.toUpperCase(Locale.ROOT));
        return new PodSecurityEvaluator(
                new PodSecurityConfig(
                        NamespacePolicy.of(LevelVersion.latest(level)),
                        Set.of("exempt"),
                        Set.of("root"),
                        Set.of("vm")));
    }

    private static PodSecurityVerdict decide(ObjectNode row) {
        var admission = admission(Json.text(row, "defaults"));
        String namespace = Json.text(row, "namespace");
        String user = Json.text(row, "user");
        JsonNode labels = row.path("namespaceLabels");
        JsonNode object = row.path("object");
        String request = Json.text(row, "request");
        return switch (request) {
            case "create pods" -> admission.pod(namespace, labels, user, object);
            case "create deployments.apps" ->
                    admission.workload(
                            namespace, labels, user, Json.at(object, "spec", "template"));
            case "create namespaces" ->
                    admission.namespace(namespace, object.path("labels"), null, List::of);
            case "update namespaces" ->
                    admission.namespace(
                            namespace,
                            object.path("labels"),
                            object.path("oldLabels"),
                            () -> existing(object.path("existingPods")));
            default ->
                    PodSecurityEvaluator.isSignificantUpdate(
                                    request.replaceFirst("update pods/?", ""),
                                    pod(object.path("new")),
                                    pod(object.path("old")))
                            ? admission.pod(namespace, labels, user, pod(object.path("new")))
                            : PodSecurityVerdict.ALLOWED;
        };
    }

    private static ObjectNode pod(JsonNode spec) {
        ObjectNode pod = Json.object();
        pod.set("spec", spec);
        return pod;
    }

    private static List<ObjectNode> existing(JsonNode specs) {
        return specs.properties().stream()
                .map(each -> {
                    ObjectNode pod = pod(each.getValue());
                    pod.putObject("metadata").put("name", each.getKey());
                    return pod;
                })
                .toList();
    }

    /** Converts a verdict to the format of the recorded responses. */
    private static ObjectNode toRecordedForm(ObjectNode row, PodSecurityVerdict verdict) {
        ObjectNode response = Json.object();
        boolean allowed = verdict.rejection().isEmpty() && verdict.invalid().isEmpty();
        response.put("allowed", allowed);
        if (!allowed) {
            var status = rejection(row, verdict).status();
            response.set("code", Json.number(status.code()));
            response.put("message", status.message()).put("reason", status.reason());
        }
        if (!verdict.auditAnnotations().isEmpty()) {
            ObjectNode annotations = response.putObject("auditAnnotations");
            verdict.auditAnnotations().forEach(annotations::put);
        }
        if (!verdict.warnings().isEmpty()) {
            verdict.warnings().forEach(response.putArray("warnings")::add);
        }
        return response;
    }

    private static ApiException rejection(ObjectNode row, PodSecurityVerdict verdict) {
        String name = Json.text(row, "title").startsWith("generateName") ? "" : "p";
        return verdict.invalid().isEmpty()
                ? ApiException.forbidden("", "pods", name, verdict.rejection())
                : ApiException.invalid(
                        "", "Namespace", Json.text(row, "namespace"), verdict.invalid());
    }
}
