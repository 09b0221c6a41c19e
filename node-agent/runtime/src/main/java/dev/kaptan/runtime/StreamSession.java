package dev.kaptan.runtime;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * The streams of a running command. Both inputs must be read, each by a thread of its own, lest the
 * command blocks. A stream that was not asked for is empty, or swallows what is written. The
 * streams end with the command, even where its input is still open.
 */
public interface StreamSession extends AutoCloseable {

    OutputStream stdin();

    InputStream stdout();

    InputStream stderr();

    /** The command reads end-of-file; its output goes on. Idempotent. */
    void closeStdin();

    /** Size of the terminal in characters; ignored without one. */
    void resize(int width, int height);

    /** Waits until the command has ended and returns its exit code; read the streams before. */
    int awaitExit() throws InterruptedException;

    /**
     * Ends a command of {@code exec} as the loss of its terminal does: the kernel sends SIGHUP to
     * the program that it runs. Does nothing where the engine gives no way to do it.
     */
    default void hangUp() {}

    /** Closes the streams; the command keeps running. Idempotent. */
    @Override
    void close();
}
