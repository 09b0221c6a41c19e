package dev.kaptan.cli.options;

import java.util.List;

/** The root command, through which one command runs another, wherever its cluster is. */
public interface CommandRunner {
    /** Returns the exit code. */
    int execute(List<String> arguments);
}
