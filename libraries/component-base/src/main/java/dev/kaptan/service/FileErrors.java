package dev.kaptan.service;

import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** Describes the JDK's file exceptions, whose message is often only a path. */
public final class FileErrors {

    private FileErrors() {}

    /** Returns whether a write has failed because the disk or the user's quota is full. */
    public static boolean isDiskFull(Throwable failure) {
        var message = String.valueOf(failure.getMessage());
        return message.endsWith("No space left on device")
                || message.endsWith("Disk quota exceeded");
    }

    /** Like {@link #message}, for a caller that names the file itself. */
    public static String reason(Throwable failure) {
        var message = message(failure);
        return failure instanceof FileSystemException named
                        && message.startsWith(named.getFile() + ": ")
                ? message.substring(named.getFile().length() + 2)
                : message;
    }

    /** Returns {@code PATH: REASON} for a file exception, and the message of any other. */
    public static String message(Throwable failure) {
        return switch (failure) {
            case FileSystemException e when e.getReason() != null -> String.valueOf(e.getMessage());
            case AccessDeniedException e -> e.getFile() + ": permission denied";
            case NoSuchFileException e -> e.getFile() + ": no such file or directory";
            case FileAlreadyExistsException e -> e.getFile() + ": already exists";
            case NotDirectoryException e -> e.getFile() + ": not a directory";
            case DirectoryNotEmptyException e -> e.getFile() + ": directory not empty";
            case CharacterCodingException e -> "not UTF-8 text";
            default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        };
    }
}
