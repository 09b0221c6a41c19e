package dev.kaptan.cli.command;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Formats the failure of a command as one line. */
public final class ErrorMessageFormatter {

    private ErrorMessageFormatter() {}

    /**
     * Returns the exception's message. Adds the reason to file exceptions, whose message is often
     * only a path.
     */
    public static String of(Exception failure) {
        var message =
                switch (failure) {
                    case AccessDeniedException e -> e.getFile() + ": permission denied";
                    case NoSuchFileException e -> e.getFile() + ": no such file or directory";
                    case FileAlreadyExistsException e -> e.getFile() + ": already exists";
                    default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
                };
        return "kaptan: " + message;
    }
}
