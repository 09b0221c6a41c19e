package dev.kaptan.cli.command;

import dev.kaptan.cli.command.checks.EnvtestCommand;
import dev.kaptan.cli.command.checks.RehearseCommand;
import dev.kaptan.cli.command.save.BackupCommand;
import dev.kaptan.cli.command.use.ImageCommand;
import dev.kaptan.cli.options.ClusterFileOption;
import dev.kaptan.cli.options.TextInput;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.BackupKeys;
import dev.kaptan.standalone.snapshot.SavedCluster;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets {@code -} stand for any file that a command reads. The command gets a private copy, because
 * it may read the file twice, or in a container.
 */
record StandardInputCopy(Invocation invocation) implements AutoCloseable {

    private static final String PREFIX = "kaptan-stdin-";

    /** These may hold passwords, so a {@link TextInput} reads them without a copy. */
    private static final List<String> UNCOPIED =
            List.of(ClusterFileOption.FLAG, SavedCluster.PASSPHRASE_FLAG);

    /** Returns the arguments with the copy in the place of {@code -}, or null if it needs none. */
    @Nullable List<String> create() throws IOException {
        var readers =
                inputs().flatMap(input ->
                                input.originalStringValues().stream()
                                        .filter(TextInput.STANDARD::equals)
                                        .map(_ -> input))
                        .toList();
        if (readers.size() > 1) {
            throw new UserException("only one file can be -, the standard input");
        }
        if (readers.isEmpty() || UNCOPIED.contains(nameOf(readers.getFirst()))) {
            return null;
        }
        var copy = Files.createTempFile(PREFIX, ".yaml");
        try (var out = Files.newOutputStream(copy)) {
            System.in.transferTo(out);
        } catch (IOException e) {
            Files.delete(copy);
            throw e;
        }
        var arguments = new ArrayList<>(invocation.arguments());
        Invocation.replace(arguments, readers.getFirst(), TextInput.STANDARD, copy.toString());
        return arguments;
    }

    private Stream<ArgSpec> inputs() {
        if (invocation.instance() instanceof EnvtestCommand) {
            return Stream.of();
        }
        return invocation
                .levels()
                .filter(level -> !level.commandSpec().usageMessage().hidden())
                .flatMap(level -> level.matchedArgs().stream())
                .distinct()
                .filter(each -> namesFile(each) && !isWritten(each));
    }

    private boolean namesFile(ArgSpec argument) {
        return (List.of(argument.auxiliaryTypes()).contains(Path.class)
                        && List.of("FILE", "PATH").contains(argument.paramLabel()))
                || argument.paramLabel().equals(ImageCommand.NAME_OR_FILE)
                || (invocation.instance() instanceof RehearseCommand && argument.isPositional());
    }

    /** A backup writes its file and reads the keys. The other commands change the keys' file. */
    private boolean isWritten(ArgSpec argument) {
        return invocation.instance() instanceof BackupCommand
                ? argument.isPositional()
                : nameOf(argument).equals(BackupKeys.CONFIG_FLAG);
    }

    private static String nameOf(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : "";
    }

    /**
     * Deletes the copy that the arguments name. Without root, the process that has created it has
     * been replaced by this one.
     */
    @Override
    public void close() throws IOException {
        var start = Path.of(System.getProperty("java.io.tmpdir"), PREFIX).toString();
        for (var value : inputs().flatMap(each -> each.originalStringValues().stream()).toList()) {
            if (value.startsWith(start) && value.substring(start.length()).matches("\\d+\\.yaml")) {
                Files.deleteIfExists(Path.of(value));
            }
        }
    }
}
