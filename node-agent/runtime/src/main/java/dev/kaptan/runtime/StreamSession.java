package dev.kaptan.runtime;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * The streams of a running command. Stdout and stderr must each be read on their own thread, or the
 * command blocks. A stream that was not requested is empty or discards writes. The streams end when
 * the command exits, even if its input is still open.
 */
public interface StreamSession extends AutoCloseable {

    OutputStream stdin();

    InputStream stdout();

    InputStream stderr();

    /** Sends end-of-file to the command; its output continues. Idempotent. */
    void closeStdin();

    /** Sets the terminal size in characters; ignored without a terminal. */
    void resize(int width, int height);

    /** Waits for the command to exit and returns its exit code; read the streams first. */
    int awaitExit() throws InterruptedException;

    /**
     * Terminates an {@code exec} command as if its terminal were lost: the kernel sends SIGHUP to
     * the running program. Does nothing if the engine does not support it.
     */
    default void hangUp() {}

    /** Closes the streams; the command keeps running. Idempotent. */
    @Override
    void close();
}
