package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.ObjectState;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.observation.timeline.TimelineEntry;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the samples' status and the operator's output whether it has got through its work. */
final class SampleStatus {
    private static final Pattern CONDITION =
            Pattern.compile("status\\.conditions\\[(.+)]\\.status");

    /** These match the words of a condition's type, in lower case and with spaces between them. */
    private static final Pattern GOOD_IF_TRUE =
            Pattern.compile(
                    "(?!.*\\b(no|not|update|upgrade|version)"
                        + " \\w+$).*\\b(ready|available|reconciled|reconcile"
                        + " success|synced|healthy|resolved|valid|accepted|installed|deployed|provisioned)");

    private static final Pattern BAD_IF_TRUE =
            Pattern.compile("(?!no[nt]? ).*\\b(degraded|failed|failure|error|stalled)");
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[\\W_]+");
    private static final Pattern PHASE =
            Pattern.compile("status\\.\\w*([pP]hase|[sS]tate|[sS]tatus)");
    private static final Pattern ERROR = Pattern.compile("(?i)status\\.(last)?error(message)?");
    private static final Pattern UNFINISHED =
            Pattern.compile(
                    "(?i)\"(fail(ed|ure)|error|pending|initializing|creating|provisioning|starting|not.?ready|unhealthy|degraded)\"");

    /**
     * Says so even of the first creation, as when the operator mistakes its own update for an edit.
     */
    private static final Pattern IGNORES_EDITS =
            Pattern.compile("(?i)changes\\b.* (ignored|no effect)|delete and re-?create");

    /** An address of a simulated Pod or Service, or a name of the cluster's DNS. */
    private static final String ADDRESS =
            "\\b10\\.(96|24[4-7])\\.\\d+\\.\\d+|\\.svc\\b|\\.pod\\.cluster\\.local";

    private static final Pattern NO_CONNECTION =
            Pattern.compile(
                    "(?i)\\bdial\\b|refused|unreachable|no route|no such host|unknown ?host|timed"
                            + " out|i/o timeout|timeout exceeded|deadline exceeded|(cannot|could"
                            + " not|failed to|unable to) (connect|resolve)");
    private static final Pattern STREAM = Pattern.compile("(exec|attach|portforward|proxy) of .*");
    private static final Pattern REFUSAL =
            Pattern.compile(
                    "(?i)(not|n't) (supported|allowed|permitted|possible)|unsupported|can"
                        + " ?not|can't|must not|immutable|forbidden|refus|reject|prohibit|invalid");

    /** controller-runtime recovers from a panic, and tries again. */
    private static final Pattern PANIC = Pattern.compile("panic: .*?\\[recovered]");

    private static final int MIN_REJECTIONS = 3;
    private static final int UNPROCESSABLE = 422;

    private static final int MAX_LINE_LENGTH = 200;

    private SampleStatus() {}

    private static Stream<ObjectState> samples(Subject subject, FinalState state) {
        return state.objects().stream().filter(each -> subject.isSample(each.name()));
    }

    /**
     * Returns a line for each sample, with the conditions and the other short values of its status.
     */
    static List<String> describe(Subject subject, FinalState state) {
        return samples(subject, state)
                .map(sample -> {
                    var status = sample.object().path("status");
                    var values =
                            status.properties().stream()
                                    .filter(each ->
                                            each.getValue().isValueNode()
                                                    && !each.getKey().equals("observedGeneration"))
                                    .map(each -> each.getKey() + "=" + each.getValue().asString());
                    var conditions =
                            Json.objectsAt(status, "conditions").stream()
                                    .map(each ->
                                            Json.text(each, "type")
                                                    + "="
                                                    + Json.text(each, "status"));
                    var text = Stream.concat(conditions, values).collect(Collectors.joining(", "));
                    return shortened(
                            sample.name()
                                    + ": "
                                    + (status.isEmpty()
                                            ? "no status"
                                            : text.isEmpty() ? status.toString() : text));
                })
                .toList();
    }

    /** Returns the signs that the operator is stuck in a run without a fault. */
    static List<String> problems(Subject subject, RunResult run) {
        var signs =
                Stream.concat(
                                causes(subject, run),
                                unfinished(subject, run.state()).values().stream())
                        .toList();
        // A simulated Pod that is not ready is no sign by itself, but may be the cause.
        return signs.isEmpty() || subject.hasRealPods
                ? signs
                : Stream.concat(signs.stream(), unreadyPods(run.state()).limit(1)).toList();
    }

    /** Returns whether a sample is unfinished although nothing is known to keep it so. */
    static boolean mayBePolling(Subject subject, RunResult run) {
        return run.failure() == null
                && !unfinished(subject, run.state()).isEmpty()
                && causes(subject, run).findAny().isEmpty()
                && unreadyPods(run.state()).findAny().isEmpty();
    }

    /** Returns what is known to keep the operator from finishing. */
    private static Stream<String> causes(Subject subject, RunResult run) {
        var pods =
                subject.hasRealPods
                        ? unreadyPods(run.state())
                        : unreachable(subject, run).map(SampleStatus::shortened);
        return Stream.of(pods.limit(1), missingKinds(run), panic(run), rejectedWrite(run))
                .flatMap(Function.identity());
    }

    /** Returns the goal that no sample is unfinished. */
    static Goal completion(Subject subject) {
        return state ->
                unfinished(subject, state).keySet().stream()
                        .<Difference>map(name ->
                                new Difference.Field(name, "status", "finished", "unfinished"))
                        .toList();
    }

    /** Returns the first sign for each sample that is unfinished, by its name. */
    private static Map<String, String> unfinished(Subject subject, FinalState state) {
        var all = samples(subject, state).toList();
        var reporting =
                all.stream()
                        .filter(SampleStatus::hasStatus)
                        .map(ObjectState::kind)
                        .collect(Collectors.toSet());
        var signs = new LinkedHashMap<String, String>();
        for (var sample : all) {
            unfinished(sample).findFirst().ifPresent(sign -> signs.put(sample.name(), sign));
            if (!hasStatus(sample)
                    && reporting.contains(sample.kind())
                    && !sample.ignores("status")) {
                signs.put(
                        sample.name(),
                        sample.name() + ": has no status, unlike others of its kind");
            }
        }
        return signs;
    }

    private static boolean hasStatus(ObjectState sample) {
        return !sample.object().path("status").isEmpty();
    }

    private static Stream<String> panic(RunResult run) {
        return PANIC.matcher(run.trace().diagnostics())
                .results()
                .limit(1)
                .map(each -> shortened("The operator logs a " + each.group()));
    }

    /** Returns a write that the operator still repeats at the end, although it is invalid. */
    private static Stream<String> rejectedWrite(RunResult run) {
        var own =
                run.trace().lastStep().stream()
                        .filter(each -> each.client().equals(Caller.OPERATOR))
                        .toList();
        var progress = NewWrites.among(own);
        return own.stream()
                .skip(progress.isEmpty() ? 0 : own.indexOf(progress.getLast()))
                .filter(each ->
                        each instanceof TimelineEntry.Rejected rejected
                                && rejected.code() == UNPROCESSABLE)
                .map(TimelineEntry::summary)
                .distinct()
                .filter(summary ->
                        own.stream().filter(each -> each.summary().equals(summary)).count()
                                >= MIN_REJECTIONS)
                .limit(1)
                .map(summary -> withoutMiddle("The API server keeps rejecting the " + summary));
    }

    private static Stream<String> missingKinds(RunResult run) {
        return MissingKind.in(run.trace().diagnostics(), false).stream()
                .map(each ->
                        "The operator keeps failing for want of the kind %s in %s/%s"
                                .formatted(each.kind(), each.group(), each.version()));
    }

    /**
     * Returns the reason for each sample that the API server rejects, or that is stuck while the
     * status of another shows that the operator works.
     */
    static Map<Manifest, String> unusable(Subject subject, RunResult run) {
        var all = subject.manifests.samples();
        var failure = run.failure();
        if (failure != null) {
            return failure.rejected().size() < all.size() ? failure.rejected() : Map.of();
        }
        var signs = unfinished(subject, run.state());
        var stuck = new LinkedHashMap<Manifest, String>();
        for (var sample : all) {
            var sign = signs.get(ObjectFields.describe(sample.object()));
            if (sign != null) {
                stuck.put(sample, sign);
            }
        }
        return samples(subject, run.state())
                        .anyMatch(each -> hasStatus(each) && !signs.containsKey(each.name()))
                ? stuck
                : Map.of();
    }

    /**
     * Returns the first sign in some runs that the operator needs real Pods. Those refuse
     * connections until they are ready, which means nothing.
     */
    static Optional<String> unreachable(Subject subject, Stream<RunResult> runs) {
        return runs.filter(each -> !subject.hasRealPods)
                .flatMap(run -> unreachable(subject, run))
                .findFirst()
                .map(SampleStatus::shortened);
    }

    private static Stream<String> unreachable(Subject subject, RunResult run) {
        var streams =
                run.trace().lastStep().stream()
                        .filter(each ->
                                each.client().equals(Timeline.NODES)
                                        && STREAM.matcher(each.action()).matches())
                        .map(TimelineEntry::action);
        return Stream.concat(streams, failedConnections(subject, run))
                .map(each ->
                        "The operator cannot reach its simulated Pods (explore has --engine"
                                + " embedded): "
                                + each);
    }

    /** The operator's own Pod has a scheduling gate. */
    private static Stream<String> unreadyPods(FinalState state) {
        return state.all()
                .filter(each ->
                        each.kind().equals("Pod")
                                && !each.object().path("spec").has("schedulingGates")
                                && !Json.text(each.object(), "status", "phase").equals("Succeeded")
                                && !"\"True\""
                                        .equals(
                                                each.fields()
                                                        .get("status.conditions[Ready].status")))
                .map(each ->
                        withoutMiddle(
                                "%s is not ready: %s"
                                        .formatted(
                                                each.name(),
                                                Stream.of("reason", "message")
                                                        .flatMap(field ->
                                                                each
                                                                        .object()
                                                                        .path("status")
                                                                        .findValuesAsString(field)
                                                                        .stream())
                                                        .distinct()
                                                        .collect(Collectors.joining(", ")))));
    }

    private static Stream<String> failedConnections(Subject subject, RunResult run) {
        var services =
                run.state().objects().stream()
                        .filter(each -> each.kind().equals("Service"))
                        .map(each -> Json.text(each.object(), "metadata", "name"))
                        .map(name -> "|(?<=lookup |//|\\.)" + Pattern.quote(name) + "[.: ]")
                        .collect(Collectors.joining());
        var address = Pattern.compile(ADDRESS + services);
        var messages =
                samples(subject, run.state())
                        .flatMap(each ->
                                each
                                        .object()
                                        .path("status")
                                        .findValuesAsString("message")
                                        .stream());
        return Stream.concat(messages, run.trace().diagnostics().lines())
                .filter(line -> NO_CONNECTION.matcher(line).find())
                .flatMap(line ->
                        address.matcher(line)
                                .results()
                                .limit(1)
                                .map(found -> around(line, found.start())));
    }

    private static String around(String line, int index) {
        int from = Math.max(0, index - MAX_LINE_LENGTH / 4);
        return (from == 0 ? "" : "...") + line.substring(from);
    }

    private static Stream<String> unfinished(ObjectState sample) {
        return new TreeMap<>(sample.fields())
                .entrySet().stream()
                        .filter(each ->
                                !sample.ignores(each.getKey())
                                        && isUnfinished(each.getKey(), each.getValue()))
                        .map(each -> {
                            var message =
                                    sample.fields()
                                            .get(
                                                    each.getKey()
                                                            .replaceFirst(
                                                                    "]\\.status$", "].message"));
                            return withoutMiddle(
                                    "%s: %s stays %s%s"
                                            .formatted(
                                                    sample.name(),
                                                    each.getKey(),
                                                    each.getValue(),
                                                    message == null
                                                                    || message.equals(
                                                                            each.getValue())
                                                                    || message.equals("\"\"")
                                                            ? ""
                                                            : ": " + message));
                        });
    }

    private static boolean isUnfinished(String path, String value) {
        var condition = CONDITION.matcher(path);
        if (!condition.matches()) {
            return (PHASE.matcher(path).matches() && UNFINISHED.matcher(value).matches())
                    || (ERROR.matcher(path).matches() && value.matches("(?s)\".+\""));
        }
        return (value.equals("\"True\"") ? BAD_IF_TRUE : GOOD_IF_TRUE)
                .matcher(
                        WORD_BOUNDARY
                                .matcher(condition.group(1))
                                .replaceAll(" ")
                                .toLowerCase(Locale.ROOT))
                .matches();
    }

    /**
     * Returns the text by which a status says that the operator declines what the user has asked
     * for. It does not count if the operator has tried, and the API server has rejected its write.
     *
     * @param expected a state in which the operator has done it
     */
    static Optional<String> refusal(Subject subject, RunResult run, FinalState expected) {
        if (run.trace().lastStep().stream()
                .anyMatch(each ->
                        each instanceof TimelineEntry.Rejected rejected
                                && each.client().equals(Caller.OPERATOR)
                                && rejected.code() == UNPROCESSABLE)) {
            return Optional.empty();
        }
        var usual = statusValues(subject, expected).toList();
        return statusValues(subject, run.state())
                .filter(each ->
                        (!usual.contains(each) && REFUSAL.matcher(each).find())
                                || IGNORES_EDITS.matcher(each).find())
                .max(Comparator.comparingInt(String::length))
                .map(SampleStatus::shortened);
    }

    private static Stream<String> statusValues(Subject subject, FinalState state) {
        return samples(subject, state)
                .flatMap(each -> each.fields().entrySet().stream())
                .filter(each -> each.getKey().startsWith("status."))
                .map(Map.Entry::getValue);
    }

    private static String shortened(String line) {
        return line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "...";
    }

    /** A chain of wrapped errors ends with its cause. */
    private static String withoutMiddle(String line) {
        return line.length() <= 2 * MAX_LINE_LENGTH
                ? line
                : shortened(line) + line.substring(line.length() - MAX_LINE_LENGTH);
    }
}
