package dev.kaptan.cli.command;

import dev.kaptan.cli.platform.Shell;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates a shell's completion script from the commands. */
@Command(
        name = "completion",
        description = "Print the completion script for a shell.",
        footer = {"  source <(kaptan completion bash)", "  kaptan completion fish | source"})
final class CompletionCommand implements Runnable {

    enum ShellType {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(paramLabel = "bash|zsh|fish", description = "Your shell")
    private ShellType shell = ShellType.BASH;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        var root = spec.root().commandLine();
        System.out.println(
                switch (shell) {
                    case BASH, ZSH -> AutoComplete.bash("kaptan", root);
                    case FISH ->
                            fish(root, "__fish_use_subcommand").collect(Collectors.joining("\n"));
                });
    }

    private static Stream<String> fish(CommandLine command, String condition) {
        var prefix = "complete -c kaptan -n " + Shell.quote(condition);
        var spec = command.getCommandSpec();
        var options =
                spec.options().stream()
                        .filter(option -> !option.hidden())
                        .map(option ->
                                prefix
                                        + " -l "
                                        + option.longestName().substring(2)
                                        + (option.arity().min() > 0 ? " -r" : "")
                                        + candidates(option)
                                        + " -d "
                                        + Shell.quote(String.join(" ", option.description())));
        var arguments =
                spec.positionalParameters().stream()
                        .map(CompletionCommand::candidates)
                        .filter(words -> !words.isEmpty())
                        .map(words -> prefix + words);
        var commands =
                command.getSubcommands().values().stream()
                        .filter(child -> !child.getCommandSpec().usageMessage().hidden())
                        .flatMap(child ->
                                Stream.concat(
                                        Stream.of(
                                                prefix
                                                        + " -f -a "
                                                        + child.getCommandName()
                                                        + " -d "
                                                        + Shell.quote(
                                                                child.getCommandSpec()
                                                                        .usageMessage()
                                                                        .description()[0])),
                                        fish(
                                                child,
                                                "__fish_seen_subcommand_from "
                                                        + child.getCommandName())));
        return Stream.of(options, arguments, commands).flatMap(lines -> lines);
    }

    private static String candidates(ArgSpec argument) {
        var values = argument.completionCandidates();
        return values == null ? "" : " -f -a " + Shell.quote(String.join(" ", values));
    }
}
