package dev.kaptan.cli.options;

import dev.kaptan.cluster.snapshot.ExportKey;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.snapshot.SavedCluster;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The source of the passphrase of an export or a backup. It is never an argument, which other users
 * could see.
 */
public final class PassphraseOptions {
    static final String FLAG = SavedCluster.PASSPHRASE_FLAG;

    @Option(
            names = FLAG,
            paramLabel = "FILE",
            description =
                    "File with the passphrase of an export or a backup, instead of "
                            + ExportKey.VARIABLE
                            + " or a prompt")
    private @Nullable Path file;

    public boolean hasFile() {
        return file != null;
    }

    /**
     * @param isNew whether a typed passphrase must be repeated
     * @param otherwise continues the error message with what the user can do instead
     */
    public String read(boolean isNew, String otherwise) throws IOException {
        var passphrase = readIfGiven(isNew);
        if (passphrase == null) {
            throw new UserException(
                    "the Secrets need a passphrase: set %s or use %s%s"
                            .formatted(ExportKey.VARIABLE, FLAG, otherwise));
        }
        return passphrase;
    }

    /** Like {@link #read}, but returns null if it is missing or empty. */
    public @Nullable String readIfGiven(boolean isNew) throws IOException {
        var passphrase =
                file == null
                        ? System.getenv(ExportKey.VARIABLE)
                        : new TextInput(file).read().replaceFirst("\\r?\\n\\z", "");
        if (passphrase == null) {
            passphrase = prompt("Passphrase for the Secrets: ");
            if (isNew && !passphrase.isEmpty() && !passphrase.equals(prompt("Repeat it: "))) {
                throw new UserException("the passphrases differ");
            }
        }
        return passphrase.isEmpty() ? null : passphrase;
    }

    private static String prompt(String text) {
        var console = System.console();
        var typed = console == null || !console.isTerminal() ? null : console.readPassword(text);
        return typed == null ? "" : new String(typed);
    }
}
