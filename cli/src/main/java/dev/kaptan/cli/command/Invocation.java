package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A parsed command line, before its command runs.
 *
 * @param parsed the result for the root command, which has a subcommand
 */
record Invocation(ParseResult parsed) {
    /** With one of these, a command works on another store than the cluster's. */
    private static final List<String> OTHER_STORE = List.of("--endpoints", "--member-dir");

    String command() {
        return parsed.subcommand().commandSpec().name();
    }

    Object instance() {
        return parsed.subcommand().commandSpec().userObject();
    }

    List<String> arguments() {
        return parsed.originalArgs();
    }

    /** Returns arguments without some options, each of which has a value. */
    static List<String> without(List<String> options, List<String> arguments) {
        var kept = new ArrayList<String>();
        for (var each = arguments.iterator(); each.hasNext(); ) {
            var argument = each.next();
            if (options.contains(argument)) {
                each.next();
            } else if (!options.contains(argument.split("=", 2)[0])) {
                kept.add(argument);
            }
        }
        return kept;
    }

    /** Returns false if the options turn a command away from its cluster. */
    boolean usesCluster() {
        return levels().noneMatch(ParseResult::isUsageHelpRequested)
                && levels().noneMatch(
                                level -> level.commandSpec().name().equals(ImageCommand.BUILD))
                && OTHER_STORE.stream().allMatch(option -> value(option) == null);
    }

    ClusterHandle cluster() throws IOException {
        var directory = value("--data-dir");
        return ClusterSelectionOptions.select(
                value("--name"), directory == null ? null : Path.of(directory));
    }

    Stream<ParseResult> levels() {
        return Stream.iterate(parsed, Objects::nonNull, ParseResult::subcommand);
    }

    @Nullable String value(String option) {
        return levels().filter(level -> level.hasMatchedOption(option))
                .map(level -> level.matchedOption(option).originalStringValues().getLast())
                .findFirst()
                .orElse(null);
    }
}
