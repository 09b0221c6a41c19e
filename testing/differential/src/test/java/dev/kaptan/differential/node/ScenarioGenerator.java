package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a scenario from one choice in each dimension. The container under test is {@code c}. Its
 * title lists the choices that are not the first of their dimension, which is the simplest.
 */
final class ScenarioGenerator {
    static final String FILE = "generated";

    private static final Map<String, List<String>> DIMENSIONS =
            dimensions(
                    """
                    policy Always OnFailure Never
                    type main main main sidecar sidecar init ephemeral
                    ownPolicy none none none none Always OnFailure Never rule
                    program serve serve serve serve-1 ignore exit-0 exit-1 exit-1-twice
                    probe none none ready unready alive killed killed-thrice started unstarted no-port no-program
                    hook none none none postStart postStart-fails postStart-fails-twice preStop preStop-fails preStop-hangs preStop-sleeps preStop-tcp both
                    handler http exec
                    volume none emptyDir configMap secret projected downwardAPI subPath nested unused
                    other none none container sidecar
                    grace 2 2 11 0
                    step none exit-0 exit-1 image label resize resize-restarts deadline remove update sandbox probe force
                    """);

    private final Map<String, String> choices;
    private final ObjectNode spec = Json.object();
    private final ObjectNode subject = Json.object().put("name", "c");
    private final ArrayNode steps = Json.array();

    private ScenarioGenerator(Map<String, String> choices) {
        this.choices = new HashMap<>(choices);
    }

    private static Map<String, List<String>> dimensions(String table) {
        var dimensions = new LinkedHashMap<String, List<String>>();
        table.lines()
                .map(line -> List.of(line.split(" ")))
                .forEach(words -> dimensions.put(words.getFirst(), words.subList(1, words.size())));
        return dimensions;
    }

    /**
     * Returns the scenarios of a range of seeds, without those that are equal to an earlier one.
     */
    static List<NodeScenario> seeds(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(ScenarioGenerator::of)
                .distinct()
                .toList();
    }

    private static NodeScenario of(int seed) {
        var random = new SplittableRandom(seed);
        var choices = new HashMap<String, String>();
        DIMENSIONS.forEach(
                (name, values) -> choices.put(name, values.get(random.nextInt(values.size()))));
        return new ScenarioGenerator(choices).build();
    }

    /** Drops one choice after another from a generated scenario, as long as it still differs. */
    static NodeScenario shrink(NodeScenario scenario, Predicate<NodeScenario> differs) {
        var words =
                Stream.of(scenario.title().split(" ")).filter(word -> word.contains("=")).toList();
        var smaller =
                words.stream()
                        .map(dropped ->
                                words.stream()
                                        .filter(word -> !word.equals(dropped))
                                        .map(word -> word.split("="))
                                        .collect(
                                                Collectors.toMap(pair -> pair[0], pair -> pair[1])))
                        .map(choices -> new ScenarioGenerator(choices).build())
                        .toList();
        int index = LiveNode.concurrently(smaller, differs::test).indexOf(true);
        return index < 0 ? scenario : shrink(smaller.get(index), differs);
    }

    private String choice(String dimension) {
        return choices.getOrDefault(dimension, DIMENSIONS.get(dimension).getFirst());
    }

    private boolean is(String dimension, String pattern) {
        return choice(dimension).matches(pattern);
    }

    private void dropIf(boolean condition, String... dimensions) {
        if (condition) {
            List.of(dimensions).forEach(choices::remove);
        }
    }

    /** Drops the choices that the API refuses, that have no effect, or whose outcome is a race. */
    private void dropConflicts() {
        dropIf(is("type", "init|ephemeral"), "probe", "hook");
        dropIf(
                is("type", "sidecar|ephemeral")
                        || (is("type", "init") && is("ownPolicy", "Always")),
                "ownPolicy");
        dropIf(is("type", "ephemeral") && is("volume", "subPath"), "volume");
        dropIf(
                is("type", "init|ephemeral") && is("step", "resize.*")
                        || is("type", "ephemeral") && is("step", "image"),
                "step");
        dropIf(is("policy", "Never") && is("step", "resize-restarts"), "step");
        // A process that exits at once races with its probes, its hooks and the container after it.
        dropIf(
                is("program", "exit.*")
                        && (is("type", "sidecar") || !is("probe", "none") || !is("hook", "none")),
                "program");
        dropIf(
                is("hook", "postStart-fails.*|preStop-hangs|both") || is("probe", "no-program"),
                "handler");
        dropIf(is("probe", "none|no-.*") && is("hook", "none|preStop-(sleeps|tcp)"), "handler");
        // More restarts than these end in a backoff that outlasts the step.
        dropIf(is("hook", "postStart-fails.*|both") && is("probe", "killed.*|unstarted"), "probe");
        // Whether a kill is followed by a backoff depends on the time since the exit before it.
        dropIf(
                is("probe", "killed-thrice")
                        && (is("program", "ignore") || is("hook", "preStop-(hangs|sleeps)")),
                "program",
                "hook");
        // A node drops the normal Events of a Pod after the 25th.
        dropIf(is("probe", "killed-thrice"), "other");
        dropIf(
                is("probe", "killed-thrice")
                        && is("type", "sidecar")
                        && is("step", "resize-restarts"),
                "step");
        boolean restarted =
                is("program", "exit.*")
                        || is("probe", "killed.*|unstarted")
                        || is("hook", "postStart-fails.*|both");
        dropIf(is("step", "sandbox|probe") && restarted, "step");
        // The kubelet would take the init container for lost, and fail the Pod.
        dropIf(is("step", "sandbox") && is("type", "init") && is("other", "sidecar"), "ownPolicy");
        dropIf(is("step", "probe") && !is("probe", "ready|unready|alive"), "step");
        dropIf(is("step", "remove|update") && !hasSource(), "step");
    }

    private boolean hasSource() {
        return is("volume", "configMap|secret|projected|subPath|nested");
    }

    private NodeScenario build() {
        dropConflicts();
        spec.put("restartPolicy", choice("policy"))
                .put("terminationGracePeriodSeconds", Integer.parseInt(choice("grace")));
        spec.set("metadata", yaml("{labels: {version: old}}"));
        subject.setAll(yaml(ownPolicy()))
                .setAll(yaml(program()))
                .setAll(yaml(probe()))
                .setAll(yaml(hook()));
        addVolume();
        if (is("step", "resize.*")) {
            subject.set("resources", resources("64Mi"));
            subject.setAll(
                    yaml(
                            is("step", "resize")
                                    ? "{}"
                                    : "{resizePolicy: [{resourceName: memory, restartPolicy:"
                                            + " RestartContainer}]}"));
        }
        addPod();
        addSecondStep();
        steps.add(is("step", "force") ? "delete 0" : "delete");
        var title =
                DIMENSIONS.keySet().stream()
                        .filter(name -> !choice(name).equals(DIMENSIONS.get(name).getFirst()))
                        .map(name -> name + "=" + choice(name))
                        .collect(Collectors.joining(" "));
        return NodeScenario.of(FILE, title.isEmpty() ? "plain" : title, false, steps);
    }

    private String ownPolicy() {
        return switch (choice("ownPolicy")) {
            case "none" -> is("type", "sidecar") ? "{restartPolicy: Always}" : "{}";
            case "rule" ->
                    "{restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes:"
                            + " {operator: In, values: [1]}}]}";
            default -> "{restartPolicy: " + choice("ownPolicy") + "}";
        };
    }

    private String program() {
        return switch (choice("program")) {
            case "exit-1-twice" -> "{args: [exit 1, exit 1, serve]}";
            case "exit-0", "exit-1" ->
                    "{args: [" + choice("program").replace('-', ' ') + ", serve]}";
            default -> "{args: [" + choice("program").replace('-', ' ') + "]}";
        };
    }

    private String probe() {
        return switch (choice("probe")) {
            case "ready" ->
                    "{readinessProbe: {%s: ok, initialDelaySeconds: 3}}"
                            .formatted(choice("handler"));
            case "unready" ->
                    "{readinessProbe: {%s: fail, periodSeconds: 5}}".formatted(choice("handler"));
            case "alive" -> "{livenessProbe: {%s: ok}}".formatted(choice("handler"));
            case "killed" ->
                    "{livenessProbe: {%s: fail ok, periodSeconds: 2, failureThreshold: 2}}"
                            .formatted(choice("handler"));
            case "killed-thrice" ->
                    "{livenessProbe: {%s: fail fail fail ok, periodSeconds: 2}}"
                            .formatted(choice("handler"));
            case "started" ->
                    "{startupProbe: {%s: ok}, readinessProbe: {http: ok}}"
                            .formatted(choice("handler"));
            case "unstarted" ->
                    "{startupProbe: {%s: fail ok}, livenessProbe: {http: ok}}"
                            .formatted(choice("handler"));
            case "no-port" -> "{livenessProbe: {httpGet: {port: absent}, periodSeconds: 5}}";
            case "no-program" -> "{livenessProbe: {exec: {command: [absent]}, periodSeconds: 5}}";
            default -> "{}";
        };
    }

    private String hook() {
        return switch (choice("hook")) {
            case "postStart", "preStop" ->
                    "{%s: {%s: ok}}".formatted(choice("hook"), choice("handler"));
            case "postStart-fails" -> "{postStart: {exec: fail ok}}";
            case "postStart-fails-twice" -> "{postStart: {exec: fail fail ok}}";
            case "preStop-fails" -> "{preStop: {%s: fail}}".formatted(choice("handler"));
            case "preStop-hangs" -> "{preStop: {exec: hang}}";
            case "preStop-sleeps" ->
                    "{preStop: {sleep: {seconds: %d}}}".formatted(is("grace", "0") ? 0 : 1);
            case "preStop-tcp" -> "{preStop: {tcpSocket: {port: 80}}}";
            case "both" -> "{postStart: {exec: fail ok}, preStop: {http: ok}}";
            default -> "{}";
        };
    }

    private void addVolume() {
        var configMap = "configMap: {name: $name}";
        var secret = "secret: {secretName: $name, defaultMode: 256}";
        var volumes =
                switch (choice("volume")) {
                    case "emptyDir" -> List.of("emptyDir: {}");
                    case "configMap", "subPath" -> List.of(configMap);
                    case "secret" -> List.of(secret);
                    case "projected" ->
                            List.of(
                                    "projected: {sources: [{"
                                            + configMap
                                            + "}, {secret: {name: $name}}]}");
                    case "downwardAPI" ->
                            List.of(
                                    "downwardAPI: {items: [{path: k, fieldRef: {fieldPath:"
                                            + " metadata.labels}}]}");
                    case "nested" -> List.of(configMap, secret);
                    case "unused" -> List.of("secret: {secretName: absent}");
                    default -> List.<String>of();
                };
        for (int i = 0; i < volumes.size(); i++) {
            spec.withArrayProperty("volumes")
                    .add(yaml("{name: v%d, %s}".formatted(i, volumes.get(i))));
            var path = is("volume", "subPath") ? "/v/k, subPath: k" : i == 0 ? "/v" : "/v/inner";
            if (!is("volume", "unused")) {
                subject.withArrayProperty("volumeMounts")
                        .add(yaml("{name: v%d, mountPath: %s}".formatted(i, path)));
                subject.put(
                        "see",
                        "for f in /v/* /v/*/*; do [ ! -f $f ] || { stat -Lc '%n %a' $f; cat $f; };"
                                + " done; touch /v/k 2>&-; echo $?");
            }
        }
        if (hasSource()) {
            step("create configmap", yaml("{data: {k: old}}"));
            step("create secret", yaml("{stringData: {s: old}}"));
        }
    }

    private void addPod() {
        if (is("other", "sidecar")) {
            spec.withArrayProperty("initContainers").add(yaml("{name: s, restartPolicy: Always}"));
        }
        if (is("other", "container") || !is("type", "main")) {
            spec.withArrayProperty("containers").add(yaml("{name: m}"));
        }
        if (!is("type", "ephemeral")) {
            spec.withArrayProperty(field()).add(subject);
        }
        step("pod", spec);
        if (is("type", "ephemeral")) {
            step("patch ephemeralcontainers", patch(subject));
        }
    }

    private String field() {
        return is("type", "main")
                ? "containers"
                : is("type", "ephemeral") ? "ephemeralContainers" : "initContainers";
    }

    private void addSecondStep() {
        var source = is("volume", "secret") ? "secret" : "configmap";
        switch (choice("step")) {
            case "exit-0", "exit-1" -> steps.add(choice("step").replace("-", " c "));
            case "image" ->
                    step(
                            "patch",
                            patch(yaml("{name: c, image: 'docker.io/library/busybox:1.36'}")));
            case "label" -> {
                step("patch", yaml("{metadata: {labels: {version: new}}}"));
                awaitNewFile(is("volume", "downwardAPI"));
            }
            case "resize", "resize-restarts" ->
                    step(
                            "patch resize",
                            patch(yaml("{name: c}").set("resources", resources("96Mi"))));
            case "deadline" -> step("patch", yaml("{spec: {activeDeadlineSeconds: 1}}"));
            case "remove", "update" -> {
                step(
                        choice("step") + " " + source,
                        yaml(
                                source.equals("secret")
                                        ? "{stringData: {s: new}}"
                                        : "{data: {k: new}}"));
                awaitNewFile(is("step", "update") && !is("volume", "subPath"));
                steps.add("exit c 1");
            }
            case "sandbox" -> steps.add("kill sandbox");
            case "probe" ->
                    steps.addObject()
                            .put(
                                    is("probe", "alive")
                                            ? "set c livenessProbe"
                                            : "set c readinessProbe",
                                    is("probe", "unready") ? "ok" : "fail ok");
            default -> {}
        }
    }

    private void awaitNewFile(boolean changes) {
        if (changes) {
            steps.addObject()
                    .put("see c", "until grep -qs new /v/*; do sleep 0.3; done; cat /v/[ks]");
        }
    }

    private JsonNode patch(JsonNode container) {
        var patch = Json.object();
        patch.putObject("spec").putArray(field()).add(container);
        return patch;
    }

    private static ObjectNode resources(String memory) {
        return yaml("{requests: {cpu: 5m, memory: %s}, limits: {memory: %1$s}}".formatted(memory));
    }

    private void step(String text, JsonNode body) {
        steps.addObject().set(text, body);
    }

    private static ObjectNode yaml(String text) {
        return (ObjectNode) Yaml.parse(text.getBytes(StandardCharsets.UTF_8));
    }
}
