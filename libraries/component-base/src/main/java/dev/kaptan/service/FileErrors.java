package dev.kaptan.service;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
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

    /**
     * Reads a user's file as UTF-8. Unlike with {@link Files#readString}, each error names the
     * file.
     */
    public static String readString(Path file) throws FileSystemException {
        try {
            return Files.readString(file);
        } catch (FileSystemException named) {
            throw named;
        } catch (IOException unnamed) {
            var named = new FileSystemException(file.toString(), null, message(unnamed));
            named.initCause(unnamed);
            throw named;
        }
    }
}
