package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.Judge;
import dev.kaptan.exploration.judge.Problem;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.ObjectState;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a correct operator may keep of the way by which a state was reached. */
final class History {

    private static final Pattern COUNTER =
            Pattern.compile("(?i).*(revision|generation|restart|previous|last-?applied|history).*");
    private static final Pattern CONDITION_DETAIL =
            Pattern.compile(".*onditions\\[[^]]*]\\.(?!status$).*");

    private static final Pattern CHANGE_MARK =
            Pattern.compile("\"((\\w+[:-])?\\p{XDigit}{8,}|<time>|<uid>)\"");

    private static final Pattern PULL_POLICY = Pattern.compile("(?i)pull_?policy");

    private History() {}

    /** Returns the goal of ending as a scenario does, on another way. */
    static Goal like(Judge judge, Scenario scenario) {
        return withHashes(judge, scenario).only(each -> !isHashInMetadata(each));
    }

    /** Like {@link #like}, but also compares the hashes in labels and annotations. */
    static Goal withHashes(Judge judge, Scenario scenario) {
        return judge.like(scenario, state -> state.filter(each -> !isRecord(each)))
                .only(History::isRelevant);
    }

    /**
     * Operators hash their inputs to detect changes, and may include the generation or the UID.
     * Some add the hash, or the time, only with the first change, to have Pods replaced.
     */
    private static boolean isHashInMetadata(Difference difference) {
        return difference instanceof Difference.Field field
                && field.path().matches(".*metadata\\.(labels|annotations)\\..*")
                && (field.isOfHashes()
                        || (field.expected() == null
                                && CHANGE_MARK.matcher(String.valueOf(field.actual())).matches()));
    }

    /**
     * Old revisions are kept for a rollback, volumes for their data, and finished work for its
     * logs.
     */
    static boolean isRecord(ObjectState object) {
        return switch (object.kind()) {
            case "ControllerRevision", "PersistentVolumeClaim" -> true;
            case "ReplicaSet" -> Json.at(object.object(), "spec", "replicas").asInt(1) == 0;
            case "Job" -> object.object().path("status").has("completionTime");
            case "Pod" -> Json.text(object.object(), "status", "phase").matches("Succeeded|Failed");
            default -> false;
        };
    }

    /**
     * The API server defaults the policy by the tag only once, as with {@code kubectl set image}.
     *
     * @param before the state before the edit, in which each such container must have had another
     *     image
     */
    static boolean isOfPullPolicy(Problem problem, FinalState before) {
        return !problem.differences().isEmpty()
                && problem.run().scenario().step() instanceof Step.Apply apply
                && Stream.concat(apply.from().stream(), apply.to().stream())
                        .noneMatch(each -> PULL_POLICY.matcher(each.object().toString()).find())
                && problem.differences().stream()
                        .allMatch(each ->
                                each instanceof Difference.Field field
                                        && field.path().endsWith("].imagePullPolicy")
                                        && !images(field, before)
                                                .equals(images(field, problem.run().state())));
    }

    /** Returns the images of the container whose pull policy differs. */
    private static Set<String> images(Difference.Field policy, FinalState state) {
        var path = policy.path().replaceFirst("PullPolicy$", "");
        return state.all()
                .filter(each -> each.name().equals(policy.object()))
                .map(each -> each.fields().getOrDefault(path, ""))
                .collect(Collectors.toSet());
    }

    /** A status may have conditions and details that a new object has never needed. */
    private static boolean isRelevant(Difference difference) {
        if (!(difference instanceof Difference.Field field)
                || field.path().equals("status.observedGeneration")) {
            return !(difference instanceof Difference.Replaced);
        }
        return !COUNTER.matcher(field.path()).matches()
                && (!field.path().startsWith("status.")
                        || (field.expected() != null
                                && field.actual() != null
                                && !CONDITION_DETAIL.matcher(field.path()).matches()));
    }
}
