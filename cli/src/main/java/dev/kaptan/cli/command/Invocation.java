package dev.kaptan.cli.command;

import dev.kaptan.cli.clusterfile.ClusterFile;
import dev.kaptan.cli.command.run.UpCommand;
import dev.kaptan.cli.command.save.RestoreCommand;
import dev.kaptan.cli.command.use.ImageCommand;
import dev.kaptan.cli.options.ClusterFileOption;
import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.BackupKeys;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterPlace;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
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
record Invocation(ParseResult parsed) implements ClusterPlace.PendingCommand {
    /** With one of these, a command works on another store than the cluster's. */
    private static final List<String> OTHER_STORE = List.of("--endpoints", "--member-dir");

    @Override
    public String name() {
        return parsed.subcommand().commandSpec().name();
    }

    Object instance() {
        return parsed.subcommand().commandSpec().userObject();
    }

    @Override
    public ClusterAccess.Need need() {
        return instance().getClass().getAnnotation(ClusterAccess.class).value();
    }

    @Override
    public @Nullable String engine() throws IOException {
        var flag = need() == ClusterAccess.Need.START ? value(ClusterSetting.ENGINE.flag()) : null;
        return flag == null && instance() instanceof UpCommand up && up.clonesSimulatedCluster()
                ? ClusterMetadata.SIMULATED
                : flag;
    }

    @Override
    public int runIn(ContainerCluster container) throws IOException, InterruptedException {
        return new ContainerInvocation(this).run(container);
    }

    @Override
    public List<String> arguments() {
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

    /** Replaces the name of a file, which is a value of an argument. */
    static void replace(List<String> arguments, ArgSpec file, String name, String replacement) {
        var prefixes = new ArrayList<>(List.of(""));
        if (file instanceof OptionSpec option) {
            Stream.of(option.names()).forEach(each -> prefixes.addAll(List.of(each, each + "=")));
        }
        for (int i = arguments.size() - 1; i > 0; i--) {
            for (var prefix : prefixes) {
                if (arguments.get(i).equals(prefix + name)) {
                    arguments.set(i, prefix + replacement);
                    return;
                }
            }
        }
        throw new UserException("give the file " + name + " as an argument of its own");
    }

    /** Returns false if the command needs nothing of its cluster, or the options turn it away. */
    boolean usesCluster() {
        return instance().getClass().isAnnotationPresent(ClusterAccess.class)
                && levels().noneMatch(ParseResult::isUsageHelpRequested)
                && levels().noneMatch(
                                level -> level.commandSpec().name().equals(ImageCommand.BUILD))
                && !(instance() instanceof RestoreCommand && value(BackupKeys.CONFIG_FLAG) != null)
                && OTHER_STORE.stream().allMatch(option -> value(option) == null);
    }

    ClusterHandle cluster() throws IOException {
        return cluster(value("--name"));
    }

    private ClusterHandle cluster(@Nullable String name) throws IOException {
        var directory = value("--data-dir");
        return ClusterSelectionOptions.select(name, directory == null ? null : Path.of(directory));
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

    /** Returns the arguments with flags in the file's place, or null if they name no file. */
    @Nullable List<String> withoutClusterFile() throws IOException {
        var command = parsed.subcommand();
        var file = value(ClusterFileOption.FLAG);
        if (file == null
                || command.isUsageHelpRequested()
                || command.commandSpec().mixins().values().stream()
                        .noneMatch(mixin -> mixin.userObject() instanceof ClusterFileOption)) {
            return null;
        }
        var flags = ConfigFlags.specifiedFlags(command.commandSpec());
        var name = value("--name");
        var described = ClusterFile.read(Path.of(file), name, flags, System.getenv());
        described.notes().forEach(note -> System.out.println("  " + note));
        var arguments = new ArrayList<>(without(List.of(ClusterFileOption.FLAG), arguments()));
        described
                .settings()
                .forEach((setting, value) -> {
                    if (!flags.containsKey(setting)) {
                        arguments.add(setting.flag() + "=" + value);
                    }
                });
        if (described.name() != null && value("--name") == null && value("--data-dir") == null) {
            arguments.add("--name=" + described.name());
            name = described.name();
        }
        described.prepare(cluster(name), System.out::println);
        return arguments;
    }
}
