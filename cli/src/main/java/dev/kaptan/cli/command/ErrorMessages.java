package dev.kaptan.cli.command;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Formats the failure of a command as one line. */
public final class ErrorMessages {

    private ErrorMessages() {}

    /** The JDK's file exceptions often hold only a path, so their reason is added. */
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
