package dev.kaptan.cli.command;

import dev.kaptan.service.FileErrors;

/** Formats the failure of a command as one line. */
public final class ErrorMessageFormatter {

    private ErrorMessageFormatter() {}

    public static String of(Exception failure) {
        return "kaptan: "
                + FileErrors.message(failure)
                + (FileErrors.isDiskFull(failure) ? ": free space, and try again" : "");
    }
}
