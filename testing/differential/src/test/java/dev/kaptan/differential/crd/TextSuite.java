package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends generated URLs, durations, times and names to each place where upstream parses them with a
 * Go library. {@code texts.yaml} has the grammars, and {@code -Dkaptan.texts.seed} chooses other
 * texts for a live comparison.
 */
final class TextSuite implements CrdSuite {
    private static final long SEED = Long.getLong("kaptan.texts.seed", 1);
    private static final int TEXTS = 150;
    private static final int RECORDED = 25;
    private static final TestCrd CRD = new TestCrd("Text");

    private final JsonNode grammars = TestCrd.resource("texts.yaml");

    @Override
    public String name() {
        return "crd text";
    }

    /** Earlier releases were built with versions of Go whose parsers differ. */
    @Override
    public boolean appliesTo(KubernetesRelease release) {
        return release.isAtLeast(KubernetesRelease.V1_37);
    }

    /** Each expression becomes a rule that fails with the expression's value as its message. */
    @Override
    public void prepare(ApiClient server) {
        var properties = Json.object();
        grammars.forEachEntry((name, grammar) -> {
            var fields = Json.object();
            Json.strings(grammar.path("formats"))
                    .forEach(format -> fields.set(format, string().put("format", format)));
            var expressions = Json.strings(grammar.path("expressions"));
            for (int i = 0; i < expressions.size(); i++) {
                var field = string();
                field.putArray("x-kubernetes-validations")
                        .addObject()
                        .put("rule", "false")
                        .put("message", "error")
                        .put("messageExpression", "'=%s'.format([" + expressions.get(i) + "])");
                fields.set("e" + i, field);
            }
            properties.set(name, TestCrd.objectOf(fields));
        });
        CRD.install(server, CRD.definition(TestCrd.objectOf(properties)));
    }

    private static ObjectNode string() {
        return Json.object().put("type", "string").put("maxLength", 200);
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        grammars.forEachEntry((name, grammar) -> {
            var random = new SplittableRandom(SEED + name.hashCode());
            var texts =
                    Stream.generate(() -> text(grammar.required("parts"), random))
                            .limit(TEXTS)
                            .distinct()
                            .toList();
            for (int i = 0; i < texts.size(); i++) {
                cases.addAll(cases(name, grammar, texts.get(i), i < RECORDED));
            }
        });
        return cases;
    }

    /** Takes the first choice of most parts, so that many texts are valid or have one fault. */
    private static String text(JsonNode parts, RandomGenerator random) {
        return parts.valueStream()
                .map(choices ->
                        choices.get(
                                        random.nextInt(parts.size()) < 2
                                                ? random.nextInt(choices.size())
                                                : 0)
                                .asString())
                .collect(Collectors.joining());
    }

    private static List<CrdCase> cases(
            String name, JsonNode grammar, String text, boolean recorded) {
        var quoted = Json.object().stringNode(text).toString();
        var cases = new ArrayList<CrdCase>();
        var formats = Json.object();
        Json.strings(grammar.path("formats")).forEach(format -> formats.put(format, text));
        var expressions = Json.object();
        for (int i = 0; i < grammar.path("expressions").size(); i++) {
            expressions.put("e" + i, text);
        }
        for (var fields : List.of(formats, expressions)) {
            if (!fields.isEmpty()) {
                cases.add(
                        new CrdCase(
                                name
                                        + (fields.equals(formats) ? " in formats " : " in CEL ")
                                        + quoted,
                                CRD.dryCreate(Json.object().set(name, fields)),
                                TextSuite::errors,
                                recorded));
            }
        }
        grammar.path("objects")
                .forEachEntry((path, object) -> {
                    var body = Json.parse(object.toString().replace("\"TEXT\"", quoted));
                    cases.add(
                            new CrdCase(
                                    name + " in " + path + " " + quoted,
                                    Request.post(path + TestCrd.DRY_RUN, body),
                                    response ->
                                            verdict(
                                                    response,
                                                    grammar.path("shown").asString("/kind")),
                                    recorded));
                });
        return cases;
    }

    private static JsonNode errors(Response response) {
        var errors = Json.object();
        Json.objectsAt(response.body(), "details", "causes").stream()
                .filter(cause -> Json.text(cause, "field").startsWith("spec."))
                .forEach(cause ->
                        errors.put(
                                Json.text(cause, "field"),
                                Json.text(cause, "message")
                                        .replaceFirst("(?s).*: =", "=")
                                        .replaceFirst("(?s)^[^=].*", "error")));
        return errors;
    }

    /** The details of a Go library's error are not compared. */
    private static JsonNode verdict(Response response, String shown) {
        var verdict = Json.object().put("code", response.code());
        return response.isSuccess() ? verdict.set("value", response.body().at(shown)) : verdict;
    }
}
