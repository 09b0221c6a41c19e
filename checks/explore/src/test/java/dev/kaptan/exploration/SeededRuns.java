package dev.kaptan.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.cluster.intercept.Author;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.fault.FaultType;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.RunResult.Ending;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.judge.RunTrace;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.property.Subject;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.timeline.TimelineEntry;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Makes up the history of each planned run from a model of an operator, without a cluster or a
 * clock.
 */
final class SeededRuns implements Function<RunPlan, RunResult> {
    static final String FAULT = "survives-faults:create:restart-after:a";
    static final String OTHER_FAULT = "survives-faults:create:restart-after:b";

    /** The name of objects that are not deleted with the sample. */
    static final String UNOWNED = "a-unowned";

    private static final RunSettings SETTINGS =
            new RunSettings(
                    Duration.ofMillis(200),
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(1),
                    Map.of());
    static final OperatorManifests MANIFESTS =
            OperatorManifests.of(
                    new OperatorManifests.Sources(
                            ManifestFiles.parse(
                                    "crd.yaml",
                                    """
                                    apiVersion: apiextensions.k8s.io/v1
                                    kind: CustomResourceDefinition
                                    metadata: {name: caches.example.com}
                                    spec: {group: example.com, scope: Namespaced, names: {kind: Cache}}
                                    """),
                            List.of(),
                            ManifestFiles.parse(
                                    "a.yaml",
                                    "{apiVersion: example.com/v1, kind: Cache, metadata: {name: a},"
                                            + " spec: {size: 1}}"),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            "default"));

    final List<RunPlan> plans = new ArrayList<>();

    /** The limit of an exploration in minutes. Each run takes one. */
    int time = 1_000;

    private final Consumer<Run> operator;

    /**
     * @param operator syncs the sample after each step in which it exists
     */
    SeededRuns(Consumer<Run> operator) {
        this.operator = operator;
    }

    /** One run, as the model sees it. */
    static final class Run {
        private final List<TimelineEntry> timeline = new ArrayList<>();
        private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
        private Instant now = Instant.EPOCH;
        private Fault pending;

        /** Counts the runs from 1. */
        int number;

        RunPlan plan;
        String step;
        String output = "";

        /** The writes at which the run has a fault to offer. */
        List<String> writes = List.of("a", "b");

        int size() {
            return objects.get("Cache/a").at("/spec/size").asInt();
        }

        /** Injects the planned fault, if it is due. */
        boolean fault() {
            if (pending != null) {
                timeline.add(
                        new TimelineEntry.Note(
                                now, Caller.OPERATOR, Fault.NOTE + pending.description()));
            }
            boolean due = pending != null;
            pending = null;
            return due;
        }

        /** Returns whether the run lasts for a delay, which then passes. */
        boolean waitsFor(Duration delay) {
            now = now.plus(delay);
            return plan.last().limits().timeout().compareTo(delay) > 0;
        }

        boolean hasField(String field) {
            return objects.get("Cache/a").path("spec").has(field);
        }

        boolean has(String kind, String name) {
            return objects.containsKey(kind + "/" + name);
        }

        void put(String kind, String name, String yaml) {
            var object =
                    Yaml.parseObject(yaml.getBytes(UTF_8))
                            .put("apiVersion", "v1")
                            .put("kind", kind);
            Json.ensureObject(object, "metadata").put("name", name).put("namespace", "default");
            write(Caller.OPERATOR, kind + "/" + name, object);
        }

        void fail(String request, int code) {
            timeline.add(
                    new TimelineEntry.Rejected(now, Caller.OPERATOR, request, code, "refused"));
        }

        void delete(String kind, String name) {
            write(Caller.OPERATOR, kind + "/" + name, null);
        }

        void status(String yaml) {
            write(
                    Caller.OPERATOR,
                    "Cache/a",
                    objects.get("Cache/a")
                            .deepCopy()
                            .set("status", Yaml.parse(yaml.getBytes(UTF_8))));
        }

        void setDefault(String field) {
            var sample = objects.get("Cache/a").deepCopy();
            Json.ensureObject(sample, "spec").put(field, "default");
            write(Caller.OPERATOR, "Cache/a", sample);
        }

        private void write(String client, String key, ObjectNode after) {
            var before = after == null ? objects.remove(key) : objects.put(key, after);
            if (!Objects.equals(before, after)) {
                timeline.add(
                        new TimelineEntry.Write(
                                now,
                                new Author(client, false, "update"),
                                timeline.size(),
                                key,
                                before == null ? null : Json.bytes(before),
                                after == null ? null : Json.bytes(after)));
            }
        }

        private void take(Step action) {
            if (action instanceof Step.Apply apply && apply.to().isEmpty()) {
                List.copyOf(objects.keySet()).stream()
                        .filter(key -> !key.endsWith("/" + UNOWNED))
                        .forEach(key -> write("user", key, null));
            } else if (action instanceof Step.Apply apply) {
                var old = objects.getOrDefault("Cache/a", Json.object());
                write("user", "Cache/a", old.deepCopy().setAll(apply.to().getFirst().object()));
            } else if (action instanceof Step.Damage damage) {
                write("user", damage.object().replace(" default", ""), null);
            }
        }

        private FinalState state() {
            return new FinalStateReader(plan.variation(), Map.of()).add(timeline).read();
        }
    }

    @Override
    public RunResult apply(RunPlan plan) {
        plans.add(plan);
        assertThat(plans).as("runs").hasSizeLessThan(300);
        var run = new Run();
        run.number = plans.size();
        run.plan = plan;
        var scenario = plan.key().scenario();
        for (int i = 0; i < plan.earlier().size(); i++) {
            var result =
                    perform(run, scenario.prefixes().get(i), plan.earlier().get(i).goal(), null);
            if (result.ending() != Ending.EXPECTED) {
                return result;
            }
        }
        var injection = plan.key().injection();
        var goal = injection == null ? plan.last().goal() : plan.afterFault();
        var result = perform(run, scenario, goal, injection == null ? null : injection.fault());
        if (result.ending() == Ending.EXPECTED
                || result.failure() != null
                || !plan.key().purpose().triesRestart()) {
            return result;
        }
        return result.with(
                perform(run, scenario.then("restart", new Step.Restart()), goal, null).ending()
                                == Ending.EXPECTED
                        ? Ending.REPAIRED_BY_RESTART
                        : Ending.UNREPAIRED);
    }

    private RunResult perform(Run run, Scenario scenario, Goal goal, Fault fault) {
        int start = run.timeline.size();
        run.step = scenario.name();
        run.pending = fault;
        run.take(scenario.step());
        RunFailure failure = null;
        try {
            if (run.has("Cache", "a")) {
                operator.accept(run);
            }
        } catch (RunFailure crash) {
            failure = crash;
        }
        run.fault();
        var points =
                run.step.matches("create|edit")
                        ? run.writes.stream()
                                .map(each ->
                                        new Fault(
                                                FaultType.RESTART_AFTER,
                                                "restart-after:" + each,
                                                "restart after " + each))
                                .toList()
                        : List.<Fault>of();
        var timeline = List.copyOf(run.timeline);
        var accepted =
                scenario.step() instanceof Step.DryRun dryRun
                        ? dryRun.edits().keySet()
                        : Set.<String>of();
        var trace =
                new RunTrace(
                        timeline,
                        timeline.subList(start, timeline.size()),
                        points,
                        accepted,
                        Set.of(),
                        Map.of(),
                        run.output);
        return new RunResult(
                scenario,
                fault,
                run.state(),
                failure,
                failure == null && goal.unmetBy(run.state()).isEmpty()
                        ? Ending.EXPECTED
                        : Ending.UNEXPECTED,
                trace);
    }

    PropertyChecker checker(String... only) {
        var selection =
                new CheckSelection(
                        CheckSelection.properties(List.of(only), List.of(), false, false),
                        null,
                        200,
                        1,
                        Duration.ofMinutes(time));
        return new PropertyChecker(
                new Explorer(this, SETTINGS),
                new Subject(MANIFESTS, false, false, selection),
                () -> Instant.EPOCH.plus(Duration.ofMinutes(plans.size())));
    }

    /** Runs all checks, as the command does. */
    static List<CheckResult> explore(PropertyChecker checker) {
        var results = new ArrayList<CheckResult>();
        for (var property : Property.values()) {
            checker.checks(property).forEach(check -> results.add(checker.run(check)));
        }
        return results.stream().map(checker::reviewed).toList();
    }

    long count(RunPlan.Purpose purpose) {
        return plans.stream().filter(each -> each.key().purpose() == purpose).count();
    }
}
