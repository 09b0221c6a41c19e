package dev.kaptan.exploration.property;

import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.manifest.Manifest;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.Problem;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.RunResult;
import dev.kaptan.exploration.run.Scenario;
import dev.kaptan.exploration.run.SupervisedRun;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.ObjectState;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The scenarios that several properties share. Each is planned when it is first needed. */
public final class Scenarios {

    /** The edits that are tried with a dry run, for each one that is wanted. */
    private static final int CANDIDATES_PER_EDIT = 10;

    private static final Pattern FINISHED =
            Pattern.compile(
                    "(?i)status\\.(conditions\\[(complete|succeeded|finished)d?]\\.status=\"True\"|\\w*(phase|state)=\"(complete|succeeded|finished)d?\")");

    final Explorer explorer;
    final OperatorManifests manifests;
    final Scenario start = Scenario.starting("start", run -> {});

    /** Creates the samples, and runs the user's test if there is one. */
    final Scenario main;

    final Scenario delete;
    private final int maxEdits;
    private @Nullable List<EditScenarios> edits;

    /**
     * @param created creates the edited sample at once
     * @param edited creates the sample, and then edits it
     */
    record EditScenarios(Edit edit, Scenario created, Scenario edited) {}

    public Scenarios(
            Explorer explorer, OperatorManifests manifests, boolean hasTest, int maxEdits) {
        this.explorer = explorer;
        this.manifests = manifests;
        this.maxEdits = maxEdits;
        main =
                start.then(
                        hasTest ? "test" : "create",
                        run -> {
                            createSamples(run);
                            if (hasTest) {
                                run.test();
                            }
                        },
                        Goal.NONE);
        delete =
                main.then(
                        "delete",
                        run ->
                                manifests
                                        .samples()
                                        .reversed()
                                        .forEach(each -> run.user().delete(each.object())),
                        this::leftovers);
    }

    /** Returns the scenarios that need no planning. Their names are distinct. */
    List<Scenario> shared() {
        return List.of(start, main, delete);
    }

    /** Returns the run that starts the operator, or if that succeeds, the first complete one. */
    public RunResult firstRun() {
        var started = explorer.reference(start);
        return started.failure() == null ? explorer.observedReference(main) : started;
    }

    /**
     * Returns whether a sample has finished along with its Jobs, so that edits no longer matter.
     */
    public boolean endsWithItsJobs() {
        var objects = firstRun().state().objects();
        return objects.stream()
                        .anyMatch(each -> each.kind().equals("Job") && History.isRecord(each))
                && objects.stream()
                        .filter(each -> isSample(each.name()))
                        .flatMap(each -> each.fields().entrySet().stream())
                        .anyMatch(each ->
                                FINISHED.matcher(each.getKey() + "=" + each.getValue()).matches());
    }

    void createSamples(SupervisedRun run) {
        manifests.samples().forEach(each -> each.create(run.user()));
    }

    boolean isSample(String object) {
        return manifests.samples().stream()
                .anyMatch(each -> ObjectFields.describe(each.object()).equals(object));
    }

    /** Returns whether the operator has created an object for the samples, and not for itself. */
    boolean isChild(ObjectState object) {
        return object.creator().equals(Caller.OPERATOR)
                && !explorer.reference(start).state().contains(object.name());
    }

    /** A volume may outlive its owner. A Namespace is in a state only while it is being deleted. */
    List<Difference> leftovers(FinalState state) {
        var left =
                state.filter(each ->
                        isSample(each.name())
                                || (isChild(each)
                                        && !isShared(each)
                                        && !each.kind().equals("PersistentVolumeClaim"))
                                || (each.kind().equals("Namespace")
                                        && each.fields()
                                                .containsKey("metadata.deletionTimestamp")));
        return explorer.variation().differences(FinalState.EMPTY, left);
    }

    /**
     * An object that is not near a sample and names none, such as a Namespace for Leases, serves
     * all.
     */
    private boolean isShared(ObjectState object) {
        var text = object.name() + object.fields();
        return manifests.samples().stream()
                .noneMatch(each ->
                        text.contains(each.name())
                                || (!each.namespace().isEmpty()
                                        && text.contains(each.namespace())));
    }

    /** Returns the edits that the API server and the operator's webhooks accept. */
    List<EditScenarios> edits() {
        if (edits == null) {
            var candidates =
                    EditGenerator.interleaved(
                            manifests.samples().stream()
                                    .map(each ->
                                            EditGenerator.edits(each, manifests.schemaOf(each)))
                                    .toList());
            var accepted = new LinkedHashSet<Edit>();
            explorer.reference(
                    main.then(
                            "dry-run",
                            run ->
                                    candidates.stream()
                                            .limit((long) maxEdits * CANDIDATES_PER_EDIT)
                                            .filter(each ->
                                                    run.user()
                                                            .accepts(
                                                                    each.sample().object(),
                                                                    each.patch()))
                                            .limit(maxEdits)
                                            .forEach(accepted::add),
                            Goal.NONE));
            edits = accepted.stream().map(this::scenariosOf).toList();
        }
        return edits;
    }

    private EditScenarios scenariosOf(Edit edit) {
        var created =
                start.then(
                        "create-edited",
                        run ->
                                manifests
                                        .samples()
                                        .forEach(each ->
                                                (each.equals(edit.sample())
                                                                ? new Manifest(
                                                                        each.file(), edit.edited())
                                                                : each)
                                                        .create(run.user())),
                        Goal.NONE);
        // The goal needs a run of its own, so whyUnusable must be called before this scenario runs.
        return new EditScenarios(
                edit,
                created,
                main.then(
                        "edit",
                        run -> run.user().patch(edit.sample().object(), edit.patch()),
                        state -> History.like(explorer, created).unmetBy(state)));
    }

    /** Returns why an edit says nothing about the operator, or null if it does. */
    @Nullable String whyUnusable(EditScenarios each) {
        var created = explorer.reference(each.created());
        if (created.failure() != null) {
            return "the edited sample cannot be created: " + created.failure().getMessage();
        }
        // The run may have ended too early, so it is observed for longer before it counts.
        if (isRefused(each.edit(), created)
                && isRefused(each.edit(), explorer.observedReference(each.created()))) {
            return "the operator does not accept the edited sample";
        }
        boolean hasEffect =
                History.like(explorer, main)
                        .unmetBy(explorer.reference(each.created()).state())
                        .stream()
                        .anyMatch(difference ->
                                !(difference instanceof Difference.Field field
                                        && isSample(field.object())
                                        && !field.path().startsWith("status.")));
        return hasEffect ? null : "the operator does the same with and without this edit";
    }

    /** A correct operator keeps what it has made if it is paused, or if the new spec is invalid. */
    private boolean isRefused(Edit edit, RunResult created) {
        long before = firstRun().state().objects().stream().filter(this::isChild).count();
        long after = created.state().objects().stream().filter(this::isChild).count();
        return after < before
                && (after == 0 || (edit.before().isString() && edit.after().isString()));
    }

    /** Returns how the state after a usable edit differs from that of the sample created so. */
    @Nullable Problem check(EditScenarios each) {
        if (explorer.check(each.edited()) != null) {
            explorer.observedReference(each.created());
        }
        return explorer.check(each.edited());
    }

    /** Returns the first edit that has an effect and that the operator handles well. */
    Optional<EditScenarios> typicalEdit() {
        return edits().stream()
                .filter(each -> whyUnusable(each) == null && check(each) == null)
                .findFirst();
    }

    /**
     * Returns the outcome of a check.
     *
     * @param problem null if the check has passed
     */
    Outcome outcome(String title, @Nullable Problem problem) {
        if (problem == null) {
            return Outcome.PASSED;
        }
        var failure = problem.run().failure();
        if (failure != null
                && (failure.reason() == RunFailure.Reason.REJECTED
                        || failure.reason() == RunFailure.Reason.DIVERGES)) {
            return new Outcome.Skipped(problem.describe());
        }
        if (failure != null) {
            var fault = problem.run().fault();
            var kind =
                    "%s in step %s"
                            .formatted(
                                    failure.reason()
                                            .name()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', ' '),
                                    problem.run().scenario().name());
            return new Outcome.Failed(
                            title,
                            problem.describe(),
                            fault == null ? kind : kind + " with " + fault.id(),
                            problem.run())
                    .withCause(kind);
        }
        // What is wrong with a sample, such as its status, usually follows from its children.
        var first =
                Collections.min(
                        problem.differences(),
                        Comparator.<Difference, Boolean>comparing(each -> isSample(each.object()))
                                .thenComparing(Difference.Field.class::isInstance));
        var cause =
                first instanceof Difference.Field && !isSample(first.object())
                        ? first.object() + " is not updated"
                        : problem.run().scenario().name() + " " + first.location();
        return new Outcome.Failed(title, problem.describe(), first.location(), problem.run())
                .withCause(cause);
    }
}
