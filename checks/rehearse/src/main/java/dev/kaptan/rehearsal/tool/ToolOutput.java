package dev.kaptan.rehearsal.tool;

import dev.kaptan.observation.manifest.AssumedKind;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The end of what a tool has printed. It may quote Secrets. */
public record ToolOutput(int exitCode, String text) {

    private static final Pattern UNKNOWN_KIND =
            Pattern.compile(
                    "resource mapping not found for name: \"([^\"]*)\" namespace:"
                            + " \"([^\"]*)\".*?(no matches for kind \"(\\w+)\" in version"
                            + " \"([^\"]*)\")");
    private static final Pattern FOREIGN_OBJECT =
            Pattern.compile(
                    "(\\w+) \"([^\"]*)\" in namespace \"([^\"]*)\" (exists and cannot be imported"
                            + " into the current release.*)");
    private static final Pattern ERROR =
            Pattern.compile("(?i)^(error\\b|fatal:|The \\S+ \"[^\"]*\" is invalid)");
    private static final Pattern API_VERSION =
            Pattern.compile(
                    "((?:[a-z0-9-]+\\.)+[a-z]+)/(v\\d+(?:(?:alpha|beta)\\d+)?)(?:/([A-Z]\\w*))?");
    private static final int MAX_LINES = 4;

    public boolean succeeded() {
        return exitCode == 0;
    }

    /**
     * Returns the objects that the tool has refused without asking the server. A group may be
     * missing.
     */
    public List<Transition.Rejection> rejections() {
        return Stream.concat(
                        UNKNOWN_KIND
                                .matcher(text)
                                .results()
                                .map(found ->
                                        new Transition.Rejection(
                                                new ObjectRef(
                                                        ObjectRef.groupOf(found.group(5)),
                                                        found.group(4),
                                                        found.group(2),
                                                        found.group(1)),
                                                found.group(3),
                                                List.of())),
                        FOREIGN_OBJECT
                                .matcher(text)
                                .results()
                                .map(found ->
                                        new Transition.Rejection(
                                                new ObjectRef(
                                                        "",
                                                        found.group(1),
                                                        found.group(3),
                                                        found.group(2)),
                                                "It " + found.group(4),
                                                List.of())))
                .toList();
    }

    /** Returns the error as one line, without the patches that kubectl prints. */
    public String error() {
        var lines =
                text.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("Use --debug flag"))
                        .toList();
        var fromError = lines.stream().dropWhile(line -> !ERROR.matcher(line).find()).toList();
        var shown =
                fromError.isEmpty()
                        ? lines.subList(Math.max(0, lines.size() - 1), lines.size())
                        : fromError;
        var error =
                shown.stream()
                        .limit(MAX_LINES)
                        .map(line -> line.replaceFirst("(\\{\"|map\\[).*", "..."))
                        .collect(Collectors.joining(" "))
                        .replaceFirst("(?i)^(error|fatal): ((UPGRADE|INSTALLATION) FAILED: )?", "")
                        // Kustomize names each enclosing directory twice before the cause.
                        .replaceFirst("^.*recursed accumulation of path '[^']*': ", "");
        return error.isEmpty() ? "it exited with code " + exitCode : error;
    }

    /**
     * Returns the custom kinds that a chart's own error asks for, as after a test of {@code
     * .Capabilities}. If it names only a group, the kind is a placeholder.
     */
    public static List<AssumedKind> wantedKinds(String error) {
        return !error.contains("execution error")
                ? List.of()
                : API_VERSION
                        .matcher(error)
                        .results()
                        .map(found ->
                                new AssumedKind(
                                        found.group(1),
                                        found.group(2),
                                        Objects.requireNonNullElse(found.group(3), "Placeholder")))
                        .filter(AssumedKind::isPossible)
                        .distinct()
                        .toList();
    }

    /**
     * Returns whether a chart has refused its values on purpose, by {@code fail}, {@code required}
     * or its schema.
     */
    public boolean refusesValues() {
        return text.contains("execution error at")
                || text.contains("values don't meet the specifications");
    }
}
