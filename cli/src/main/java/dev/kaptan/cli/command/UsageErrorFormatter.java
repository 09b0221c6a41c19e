package dev.kaptan.cli.command;

import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.similarity.LevenshteinDistance;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

import java.util.Comparator;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Formats an invalid command line as one line, with the nearest valid command or option. */
final class UsageErrorFormatter {

    private UsageErrorFormatter() {}

    static String describe(ParameterException failure) {
        var spec = failure.getCommandLine().getCommandSpec();
        var help = "see " + spec.qualifiedName() + " --help";
        if (!(failure instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return "kaptan: " + StringUtils.uncapitalize(failure.getMessage()) + "; " + help;
        }
        var argument = unmatched.getUnmatched().getFirst();
        if (argument.startsWith("-")) {
            var options =
                    spec.options().stream()
                            .filter(option -> !option.hidden())
                            .map(OptionSpec::longestName);
            return unknown("option", argument.replaceFirst("=.*", ""), options, help);
        }
        var commands =
                spec.subcommands().values().stream()
                        .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                        .map(CommandLine::getCommandName);
        return unknown(
                spec.subcommands().isEmpty() ? "argument" : "command", argument, commands, help);
    }

    private static String unknown(String kind, String given, Stream<String> known, String help) {
        ToIntFunction<String> distance =
                name ->
                        name.startsWith(given)
                                ? 1
                                : LevenshteinDistance.getDefaultInstance().apply(given, name);
        var nearest =
                known.min(Comparator.comparingInt(distance))
                        .filter(name ->
                                distance.applyAsInt(name) <= Math.max(2, given.length() / 3));
        return "kaptan: unknown %s '%s'; %s"
                .formatted(
                        kind,
                        given,
                        nearest.map(name -> "did you mean '" + name + "'?").orElse(help));
    }
}
