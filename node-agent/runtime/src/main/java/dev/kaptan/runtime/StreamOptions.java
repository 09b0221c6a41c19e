package dev.kaptan.runtime;

/**
 * The streams that a client requests.
 *
 * @param tty whether to allocate a terminal, which merges stderr into stdout
 */
public record StreamOptions(boolean stdin, boolean stdout, boolean stderr, boolean tty) {

    public StreamOptions {
        if (!stdin && !stdout && !stderr) {
            throw new IllegalArgumentException(
                    "at least one of stdin, stdout and stderr must be requested");
        }
        if (tty && stderr) {
            throw new IllegalArgumentException("stderr must not be requested with tty");
        }
    }
}
