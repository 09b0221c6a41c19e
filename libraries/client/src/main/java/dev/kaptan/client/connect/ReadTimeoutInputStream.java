package dev.kaptan.client.connect;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Closes a response body from which nothing arrives for too long. */
final class ReadTimeoutInputStream extends FilterInputStream {

    private final Duration timeout;

    ReadTimeoutInputStream(InputStream body, Duration timeout) {
        super(body);
        this.timeout = timeout;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        var timedOut = new CompletableFuture<Boolean>();
        var unused =
                timedOut.completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .thenAccept(this::closeIf);
        try {
            int count = in.read(buffer, offset, length);
            if (timedOut.complete(false)) {
                return count;
            }
        } catch (IOException e) {
            if (timedOut.complete(false)) {
                throw e;
            }
        } finally {
            timedOut.complete(false);
        }
        throw new SocketTimeoutException("no data for " + timeout.toSeconds() + " s");
    }

    private void closeIf(boolean timedOut) {
        try {
            if (timedOut) {
                in.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
