package dev.kaptan.cli.command;

import dev.kaptan.cli.audit.AuditCommand;
import dev.kaptan.cli.command.checks.EnvtestCommand;
import dev.kaptan.cli.command.checks.ExploreCommand;
import dev.kaptan.cli.command.checks.RehearseCommand;
import dev.kaptan.cli.command.hidden.AwaitCommand;
import dev.kaptan.cli.command.hidden.CompleteNamesCommand;
import dev.kaptan.cli.command.hidden.CreateCacheCommand;
import dev.kaptan.cli.command.hidden.PkiCommand;
import dev.kaptan.cli.command.hidden.RunAgentServiceCommand;
import dev.kaptan.cli.command.hidden.RunClusterCommand;
import dev.kaptan.cli.command.hidden.RunLocalNodeCommand;
import dev.kaptan.cli.command.hidden.RunNodeAgentCommand;
import dev.kaptan.cli.command.hidden.RunStoreCommand;
import dev.kaptan.cli.command.hidden.ServiceAddressCommand;
import dev.kaptan.cli.command.hosts.CertificatesCommand;
import dev.kaptan.cli.command.hosts.InitCommand;
import dev.kaptan.cli.command.hosts.JoinCommand;
import dev.kaptan.cli.command.hosts.SecretsCommand;
import dev.kaptan.cli.command.hosts.TokenCommand;
import dev.kaptan.cli.command.run.AutostartCommand;
import dev.kaptan.cli.command.run.DownCommand;
import dev.kaptan.cli.command.run.ListCommand;
import dev.kaptan.cli.command.run.PauseCommand;
import dev.kaptan.cli.command.run.ResetCommand;
import dev.kaptan.cli.command.run.RestartCommand;
import dev.kaptan.cli.command.run.ResumeCommand;
import dev.kaptan.cli.command.run.UpCommand;
import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.cli.command.save.MigrateStateCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.save.SnapshotCommand;
import dev.kaptan.cli.command.save.StartStoreCommand;
import dev.kaptan.cli.command.troubleshoot.CheckCommand;
import dev.kaptan.cli.command.troubleshoot.DoctorCommand;
import dev.kaptan.cli.command.troubleshoot.EngineCommand;
import dev.kaptan.cli.command.troubleshoot.LogsCommand;
import dev.kaptan.cli.command.troubleshoot.StatusCommand;
import dev.kaptan.cli.command.troubleshoot.WhyCommand;
import dev.kaptan.cli.command.use.EnvCommand;
import dev.kaptan.cli.command.use.ImageCommand;
import dev.kaptan.cli.command.use.KubeconfigCommand;
import dev.kaptan.cli.command.use.KubectlCommand;
import dev.kaptan.cli.command.use.UiCommand;
import dev.kaptan.cli.login.LoginCommand;
import dev.kaptan.cli.options.CommandRunner;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.service.NativeImage;
import dev.kaptan.standalone.admin.ClusterPlace;
import dev.kaptan.standalone.platform.InterruptNotice;

import io.fabric8.kubernetes.client.KubernetesClientException;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.PicocliException;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The root command. It lists the subcommands and configures their argument parsing and error
 * handling.
 */
@Command(
        name = "kaptan",
        description = "Run a Kubernetes-compatible cluster in one process.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"  kaptan up", "  kaptan kubectl get nodes", "  kaptan up --help"})
public final class KaptanCommand implements Runnable, CommandRunner {

    /** The commands of one task, in the order in which the help lists them. */
    private record Group(String heading, List<Class<?>> commands) {
        Group(String heading, Class<?>... commands) {
            this(heading, List.of(commands));
        }
    }

    private static final List<Group> GROUPS =
            List.of(
                    new Group(
                            "Run a cluster",
                            UpCommand.class,
                            DownCommand.class,
                            RestartCommand.class,
                            PauseCommand.class,
                            ResumeCommand.class,
                            ListCommand.class,
                            ResetCommand.class,
                            AutostartCommand.class),
                    new Group(
                            "Use it",
                            KubectlCommand.class,
                            KubeconfigCommand.class,
                            EnvCommand.class,
                            UiCommand.class,
                            LoginCommand.class,
                            ImageCommand.class),
                    new Group(
                            "Troubleshoot",
                            StatusCommand.class,
                            LogsCommand.class,
                            DoctorCommand.class,
                            WhyCommand.class,
                            AuditCommand.class,
                            CheckCommand.class,
                            EngineCommand.class),
                    new Group(
                            "Save and restore",
                            SnapshotCommand.class,
                            BackupCommand.class,
                            RestoreCommand.class,
                            MigrateStateCommand.class,
                            StartStoreCommand.class),
                    new Group(
                            "Add hosts and rotate keys",
                            InitCommand.class,
                            TokenCommand.class,
                            JoinCommand.class,
                            SecretsCommand.class,
                            CertificatesCommand.class),
                    new Group(
                            "Test an upgrade or an operator",
                            RehearseCommand.class,
                            ExploreCommand.class,
                            EnvtestCommand.class),
                    new Group(
                            "Other commands",
                            CompletionCommand.class,
                            VersionCommand.class,
                            HelpCommand.class));

    private static final List<Class<?>> HIDDEN =
            List.of(
                    CompleteNamesCommand.class,
                    RunClusterCommand.class,
                    RunStoreCommand.class,
                    RunNodeAgentCommand.class,
                    RunLocalNodeCommand.class,
                    AwaitCommand.class,
                    ServiceAddressCommand.class,
                    PkiCommand.class);

    private static final Set<String> NEED_ALL_COMMANDS = Set.of("help", "completion");
    private static final int HELP_WIDTH = 100;

    @Spec private CommandSpec spec = CommandSpec.create();

    /** Returns a parser with every command, for the help and the generated documentation. */
    public static CommandLine parser() {
        return parserOf(commands());
    }

    /** Adds the hidden commands that only a JVM can run, which keeps them out of the executable. */
    private static List<Class<?>> commands() {
        var commands = new ArrayList<Class<?>>();
        GROUPS.forEach(group -> commands.addAll(group.commands()));
        commands.addAll(HIDDEN);
        if (!NativeImage.ACTIVE) {
            commands.addAll(
                    List.of(
                            RunAgentServiceCommand.class,
                            AotTrainingCommand.class,
                            CreateCacheCommand.class));
        }
        return commands;
    }

    /** Returns a parser with only the invoked command, which starts faster. */
    public static CommandLine parserFor(List<String> arguments) {
        var name = arguments.isEmpty() ? "" : arguments.getFirst();
        var invoked = commands().stream().filter(type -> nameOf(type).equals(name)).toList();
        return parserOf(
                invoked.isEmpty() || NEED_ALL_COMMANDS.contains(name) ? commands() : invoked);
    }

    /** Runs a command in this process, and returns its exit code. */
    public static int run(List<String> arguments) {
        return parserFor(arguments).execute(arguments.toArray(String[]::new));
    }

    private static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static String listByTask(Help help) {
        var text = new StringBuilder();
        for (var group : GROUPS) {
            var commands = new LinkedHashMap<String, Help>();
            group.commands()
                    .forEach(type ->
                            commands.put(nameOf(type), help.subcommands().get(nameOf(type))));
            text.append(help.createHeading("%n" + group.heading() + ":%n"))
                    .append(help.commandList(commands));
        }
        return text.toString();
    }

    private static CommandLine parserOf(List<Class<?>> commands) {
        var root = new CommandLine(new KaptanCommand());
        // Wrap each command in a CommandLine; otherwise picocli ignores its modelTransformer.
        commands.forEach(type -> root.addSubcommand(new CommandLine(type)));
        complete(root);
        root.getCommandSpec().usageMessage().commandListHeading("");
        root.getHelpSectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, KaptanCommand::listByTask);
        return root.setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpLongOptionsMaxWidth(HELP_WIDTH / 3)
                .setExecutionStrategy(KaptanCommand::executeParsed)
                .setParameterExceptionHandler(
                        (failure, _) -> fail(failure.getCommandLine(), failure))
                .setExecutionExceptionHandler((failure, command, _) -> fail(command, failure));
    }

    private static void complete(CommandLine command) {
        var spec = command.getCommandSpec();
        if (spec.findOption("--help") == null) {
            spec.addOption(
                    OptionSpec.builder("-h", "--help")
                            .usageHelp(true)
                            .description("Show this help")
                            .build());
        }
        // Accept --name and --data-dir on every command, so that scripts can always pass them.
        if (spec.parent() != null
                && spec.parent().parent() == null
                && !spec.usageMessage().hidden()
                && spec.findOption("--name") == null) {
            for (var name : List.of("--name", "--data-dir")) {
                spec.addOption(OptionSpec.builder(name).type(String.class).hidden(true).build());
            }
        }
        if (spec.findOption("--name") != null) {
            ConfigFlags.addIgnoredFlags(spec);
        }
        spec.usageMessage()
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .descriptionHeading("%n")
                .parameterListHeading("%nArguments:%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .footerHeading(spec.usageMessage().footer().length == 0 ? "" : "%nExamples:%n");
        command.getSubcommands().values().forEach(KaptanCommand::complete);
    }

    private static int executeParsed(ParseResult parsed) {
        if (parsed.hasSubcommand() && runsUntilStopped(parsed.subcommand())) {
            return dispatch(parsed);
        }
        try (var _ = InterruptNotice.open("run the command again to complete it")) {
            return dispatch(parsed);
        }
    }

    private static int dispatch(ParseResult parsed) {
        if (!parsed.hasSubcommand()) {
            return new RunLast().execute(parsed);
        }
        var invocation = new Invocation(parsed);
        try (var input = new StandardInputCopy(invocation)) {
            var expanded = input.create();
            expanded = expanded == null ? invocation.withoutClusterFile() : expanded;
            if (expanded != null) {
                return run(expanded);
            }
            var forwarded =
                    invocation.usesCluster()
                            ? ClusterPlace.of(invocation.cluster()).forward(invocation)
                            : OptionalInt.empty();
            return forwarded.orElseGet(() -> new RunLast().execute(parsed));
        } catch (PicocliException ofTheCommand) {
            throw ofTheCommand;
        } catch (IOException | InterruptedException | RuntimeException e) {
            throw new ExecutionException(
                    parsed.commandSpec().commandLine(), "the command failed", e);
        }
    }

    /** Returns whether a signal is the normal way to end the command. */
    private static boolean runsUntilStopped(ParseResult command) {
        return command.commandSpec().usageMessage().hidden()
                || command.commandSpec().userObject() instanceof LogsCommand
                || command.hasMatchedOption("--foreground");
    }

    private static int fail(CommandLine command, Exception failure) {
        command.getErr()
                .println(
                        switch (failure) {
                            case ParameterException invalid ->
                                    UsageErrorFormatter.describe(invalid);
                            case KubernetesClientException request
                                    when FailureMessage.isUnanswered(request) ->
                                    "kaptan: the API server did not respond (%s): try again, or see kaptan status"
                                            .formatted(FailureMessage.of(request));
                            case KubernetesClientException request
                                    when FailureMessage.isUntrusted(request) ->
                                    "kaptan: no TLS connection to the API server (%s): see kaptan status"
                                            .formatted(FailureMessage.of(request));
                            case KubernetesClientException request ->
                                    "kaptan: " + FailureMessage.of(request);
                            default -> "kaptan: " + CommandErrors.describe(failure);
                        });
        return 1;
    }

    @Override
    public int execute(List<String> arguments) {
        return run(arguments);
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }
}
