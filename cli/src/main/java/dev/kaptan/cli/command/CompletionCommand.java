package dev.kaptan.cli.command;

import dev.kaptan.helpers.text.ShellQuoting;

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

/** Generates the shell completion script for {@code kaptan}. */
@Command(
        name = "completion",
        description = "Print the completion script for a shell.",
        footer = {"  source <(kaptan completion bash)", "  kaptan completion fish | source"})
final class CompletionCommand implements Runnable {

    /** Bash code that adds cluster and snapshot names to picocli's static completions. */
    private static final String BASH_NAMES =
            """
            _complete_kaptan_names() {
              local i selector=() kind=
              for ((i = 1; i < COMP_CWORD - 1; i++)); do
                case ${COMP_WORDS[i]} in
                  --name | --data-dir) selector=("${COMP_WORDS[i]}" "${COMP_WORDS[i+1]/#\\~/$HOME}") ;;
                esac
              done
              case ${COMP_WORDS[1]}:${COMP_WORDS[COMP_CWORD-1]} in
                *:--name) kind=clusters ;;
                snapshot:save | snapshot:load | snapshot:delete) kind=snapshots ;;
                *) _complete_kaptan; return ;;
              esac
              local names=$("${COMP_WORDS[0]}" complete-names $kind "${selector[@]}" 2>/dev/null)
              COMPREPLY=($(compgen -W "$names" -- "${COMP_WORDS[COMP_CWORD]}"))
            }
            complete -F _complete_kaptan_names -o default kaptan ./kaptan\
            """;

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
                    case BASH, ZSH -> AutoComplete.bash("kaptan", root) + BASH_NAMES;
                    case FISH ->
                            fish(root, "__fish_use_subcommand").collect(Collectors.joining("\n"));
                });
    }

    private static Stream<String> fish(CommandLine command, String condition) {
        var prefix = "complete -c kaptan -n " + ShellQuoting.quote(condition);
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
                                        + ShellQuoting.quote(
                                                String.join(" ", option.description())));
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
                                                        + ShellQuoting.quote(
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
        return values == null ? "" : " -f -a " + ShellQuoting.quote(String.join(" ", values));
    }
}
