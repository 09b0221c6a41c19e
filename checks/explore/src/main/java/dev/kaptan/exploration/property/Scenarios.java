package dev.kaptan.exploration.property;

import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.Judge;
import dev.kaptan.exploration.judge.Problem;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.ObjectState;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios that several properties share, as far as the runs so far determine them. */
final class Scenarios {
    private static final Pattern FINISHED =
            Pattern.compile(
                    "(?i)status\\.(conditions\\[(complete|succeeded|finished)d?]\\.status=\"True\"|\\w*(phase|state)=\"(complete|succeeded|finished)d?\")");

    final Judge judge;
    final Subject subject;

    /** Whether a sample finishes along with its Jobs, so that edits would no longer matter. */
    final boolean keepsJobsRunning;

    final Scenario start;

    /** Creates the samples, and runs the user's test if there is one. */
    final Scenario main;

    /** The run that starts the operator, or if that succeeds, the first complete one. */
    final RunResult firstRun;

    private final FinalState started;

    Scenarios(Judge judge, Subject subject) {
        this.judge = judge;
        this.subject = subject;
        keepsJobsRunning =
                !subject.hasTest
                        && endsWithItsJobs(firstRun(Scenario.starting(new Step.Start(false))));
        start = Scenario.starting(new Step.Start(keepsJobsRunning));
        main = mainAfter(start);
        firstRun = firstRun(start);
        started = judge.reference(start).state();
    }

    private Scenario mainAfter(Scenario first) {
        var create = new Step.Apply(List.of(), subject.manifests.samples());
        return subject.hasTest
                ? first.then("test", new Step.Test(create))
                : first.then("create", create);
    }

    /** A test waits for the operator's work by itself. */
    private RunResult firstRun(Scenario first) {
        var run = judge.reference(first);
        if (run.failure() != null) {
            return run;
        }
        var create = mainAfter(first);
        if (subject.hasTest) {
            return subject.selection.properties().contains(Property.IDLE)
                    ? judge.observed(create)
                    : judge.reference(create);
        }
        var observed = judge.observed(create);
        return SampleStatus.mayBePolling(subject, observed)
                ? judge.completed(create, SampleStatus.completion(subject))
                : observed;
    }

    private boolean endsWithItsJobs(RunResult run) {
        var objects = run.state().objects();
        return objects.stream()
                        .anyMatch(each -> each.kind().equals("Job") && History.isRecord(each))
                && objects.stream()
                        .filter(each -> subject.isSample(each.name()))
                        .flatMap(each -> each.fields().entrySet().stream())
                        .anyMatch(each ->
                                FINISHED.matcher(each.getKey() + "=" + each.getValue()).matches());
    }

    /** Returns the scenario that deletes the samples, once it has run. */
    Scenario delete() {
        var delete = main.then("delete", new Step.Apply(subject.manifests.samples(), List.of()));
        judge.reference(delete, this::leftovers);
        return delete;
    }

    /** Returns the scenario that creates the samples again after their deletion. */
    Scenario recreate() {
        return delete().then("recreate", main.step());
    }

    /** Returns whether the operator has created an object for the samples, and not for itself. */
    boolean isChild(ObjectState object) {
        return object.creator().equals(Caller.OPERATOR) && !started.contains(object.name());
    }

    /** Returns the Pods that exist for the samples. */
    Stream<ObjectState> pods(FinalState state) {
        return state.all()
                .filter(each ->
                        each.kind().equals("Pod")
                                && each.creations() > 0
                                && !started.contains(each.name()));
    }

    /**
     * A volume may outlive its owner, and a default object may come back. A Namespace is in a state
     * only while it is being deleted.
     */
    List<Difference> leftovers(FinalState state) {
        var left =
                state.filter(each ->
                        (subject.isSample(each.name())
                                        && (!started.contains(each.name()) || isTerminating(each)))
                                || (isChild(each)
                                        && !isShared(each)
                                        && !each.kind().equals("PersistentVolumeClaim"))
                                || (each.kind().equals("Namespace") && isTerminating(each)));
        return judge.evidence().variation().differences(FinalState.EMPTY, left);
    }

    static boolean isTerminating(ObjectState object) {
        return object.fields().containsKey("metadata.deletionTimestamp");
    }

    /**
     * An object that is not near a sample and names none, such as a Namespace for Leases, serves
     * all.
     */
    private boolean isShared(ObjectState object) {
        var text = object.name() + object.fields();
        return subject.manifests.samples().stream()
                .noneMatch(each ->
                        text.contains(each.name())
                                || (!each.namespace().isEmpty()
                                        && text.contains(each.namespace())));
    }

    /** Returns those of some edits that the API server and the operator's webhooks accept. */
    List<Edit> accepted(List<Edit> candidates) {
        if (candidates.isEmpty()) {
            return candidates;
        }
        var steps = new LinkedHashMap<String, Step.Apply>();
        Stream.of(subject.generatedEdits, subject.podFieldEdits, subject.breakingEdits)
                .flatMap(List::stream)
                .forEach(each -> steps.put(each.description(), each.step()));
        var accepted =
                judge.reference(main.then("dry-run", new Step.DryRun(steps)), judge.like(main))
                        .trace()
                        .acceptedEdits();
        return candidates.stream().filter(each -> accepted.contains(each.description())).toList();
    }

    /** Returns the user's edits, and then the generated ones. */
    List<Edit> edits() {
        return Stream.concat(
                        subject.chosenEdits.stream(),
                        accepted(subject.generatedEdits).stream().limit(subject.selection.edits()))
                .toList();
    }

    /** Returns the scenario that creates the edited samples at once. */
    Scenario created(Edit edit) {
        return start.then("create-edited", new Step.Apply(List.of(), edit.step().to()));
    }

    /** Returns the scenario that creates samples with the specs that they have in a state. */
    Scenario createdAsStored(List<Manifest> samples, FinalState state) {
        var specs = new HashMap<String, JsonNode>();
        state.objects().forEach(each -> specs.put(each.name(), each.object().get("spec")));
        var stored =
                samples.stream()
                        .map(each ->
                                each.with(object -> {
                                    var spec = specs.get(ObjectFields.describe(object));
                                    if (spec != null) {
                                        object.set("spec", spec);
                                    }
                                }))
                        .toList();
        return start.then("create-as-stored", new Step.Apply(List.of(), stored));
    }

    /** Returns the scenario that an edit follows. */
    Scenario before(Edit edit) {
        var previous = edit.previous();
        return previous == null ? main : edited(previous);
    }

    /** Returns the scenario that creates the samples and then edits them, once it has run. */
    Scenario edited(Edit edit) {
        var edited = before(edit).then(edit.name(), edit.step());
        judge.reference(
                edited,
                judge.reference(created(edit)).failure() == null
                        ? History.like(judge, created(edit))
                        : Goal.NONE);
        return edited;
    }

    Scenario reverted(Edit edit) {
        return edited(edit).then("revert", edit.step().reversed());
    }

    /** Returns why the edited samples say nothing about the operator, or null. */
    @Nullable String whyRefused(Edit edit) {
        var failure = judge.reference(created(edit)).failure();
        if (failure != null) {
            return "the edited sample cannot be created: " + failure.getMessage();
        }
        // The run may have ended too early, so it is observed for longer before it counts.
        return isRefused(edit, judge.reference(created(edit)))
                        && isRefused(edit, judge.observed(created(edit)))
                ? "the operator does not accept the edited sample"
                : null;
    }

    /** A correct operator keeps what it has made if it is paused, or if the new spec is invalid. */
    private boolean isRefused(Edit edit, RunResult created) {
        long before = firstRun.state().objects().stream().filter(this::isChild).count();
        long after = created.state().objects().stream().filter(this::isChild).count();
        var field = edit.field();
        return field != null && after < before && (after == 0 || field.isGuess());
    }

    /** Returns why an edit says nothing about the operator, or null. */
    @Nullable String whyUnusable(Edit edit) {
        var refusal = whyRefused(edit);
        return refusal != null
                        || edit.field() == null
                        || hasEffect(
                                History.withHashes(judge, main), judge.reference(created(edit)))
                ? refusal
                : "the operator does the same with and without this edit";
    }

    /** Returns whether a run differs from others in more than the specs of the samples. */
    boolean hasEffect(Goal unedited, RunResult run) {
        return unedited.unmetBy(run.state()).stream()
                .anyMatch(difference ->
                        !(difference instanceof Difference.Field field
                                && subject.isSample(field.object())
                                && !field.path().startsWith("status.")));
    }

    /** Returns how the state after a usable edit differs from that of the samples created so. */
    @Nullable Problem check(Edit edit) {
        var edited = edited(edit);
        if (judge.reference(edited).problem(History.like(judge, created(edit))) != null) {
            judge.observed(created(edit));
        }
        return judge.check(edited, History.like(judge, created(edit)));
    }

    /**
     * Returns the first edit of the samples that has an effect and that the operator handles well.
     */
    Optional<Edit> levelTriggeredEdit() {
        return edits().stream()
                .filter(each ->
                        each.previous() == null && whyUnusable(each) == null && check(each) == null)
                .findFirst();
    }

    /** Returns the edits that get faults: the user's, or else one that has an effect. */
    List<Edit> faultedEdits() {
        return subject.chosenEdits.isEmpty()
                ? levelTriggeredEdit()
                        .or(() ->
                                edits().stream()
                                        .filter(each -> whyUnusable(each) == null)
                                        .findFirst())
                        .stream()
                        .toList()
                : subject.chosenEdits;
    }

    /**
     * Returns the outcome of a check.
     *
     * @param problem null if the check has passed
     * @param causes what else it may have in common with other failures
     */
    Outcome outcome(String title, @Nullable Problem problem, String... causes) {
        if (problem == null) {
            return Outcome.PASSED;
        }
        var run = problem.run();
        var failure = run.failure();
        if (failure != null && failure.reason().isInconclusive()) {
            return new Outcome.Skipped(problem.describe());
        }
        if (failure != null) {
            var kind =
                    "%s in step %s"
                            .formatted(
                                    failure.reason()
                                            .name()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', ' '),
                                    run.scenario().name());
            var fault = run.fault();
            return new Outcome.Failed(
                    title,
                    problem.describe(),
                    fault == null ? kind : kind + " with " + fault.id(),
                    Set.of(kind),
                    run);
        }
        // What is wrong with a sample, such as its status, usually follows from its children.
        var ofChildren =
                problem.differences().stream()
                        .filter(each -> !subject.isSample(each.object()))
                        .toList();
        var roots =
                (ofChildren.isEmpty() ? problem.differences() : ofChildren)
                        .stream()
                                .sorted(Comparator.comparing(Difference.Field.class::isInstance))
                                .toList();
        var suspects =
                roots.stream()
                        .map(each ->
                                each instanceof Difference.Field ? each.location() : each.object());
        return new Outcome.Failed(
                title,
                problem.describe() + remark(run),
                roots.getFirst().location(),
                Stream.concat(suspects, Stream.of(causes)).collect(Collectors.toSet()),
                run);
    }

    private String remark(RunResult run) {
        var waited = "\nThe operator has left it so for " + GoDuration.format(judge.waited(run));
        return switch (run.ending()) {
            case EXPECTED, UNEXPECTED -> "";
            case REPAIRED_BY_RESTART -> waited + ". A restart repairs it.";
            case UNREPAIRED -> waited + ", and also after a restart.";
        };
    }
}
