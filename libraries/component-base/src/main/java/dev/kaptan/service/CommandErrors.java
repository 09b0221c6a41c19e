package dev.kaptan.service;

import dev.kaptan.helpers.UserException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Formats the failure of a command as one line. */
public final class CommandErrors {
    private CommandErrors() {}

    /**
     * Returns the message of a {@link UserException} or of a failure of the environment. For a bug,
     * it says so, and saves the stack trace in a temporary file.
     */
    public static String describe(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return describe(failure.getCause());
        }
        if (isBug(failure)) {
            return "internal error (%s): this is a bug in Kaptan. Please report it%s"
                    .formatted(
                            failure.toString().lines().findFirst().orElse(""), saveTrace(failure));
        }
        return FileErrors.message(failure)
                + (FileErrors.isDiskFull(failure) ? ": free space, and try again" : "");
    }

    /** Prints {@link #describe} to standard error, after the name of the command. */
    public static void print(Throwable failure) {
        System.err.println("kaptan: " + describe(failure));
    }

    /** What is expected to fail is checked, or has a type of its own in Kaptan or in a client. */
    private static boolean isBug(Throwable failure) {
        return failure instanceof RuntimeException
                && failure.getClass().getModule().equals(Object.class.getModule())
                && !(failure instanceof UncheckedIOException)
                && !(failure instanceof InvalidPathException);
    }

    private static String saveTrace(Throwable failure) {
        try {
            var file = Files.createTempFile("kaptan-bug-", ".txt");
            try (var out = new PrintWriter(Files.newBufferedWriter(file))) {
                failure.printStackTrace(out);
            }
            return " with " + file;
        } catch (IOException unwritable) {
            return " with this: " + List.of(failure.getStackTrace());
        }
    }
}
