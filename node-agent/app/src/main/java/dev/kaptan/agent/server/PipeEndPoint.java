package dev.kaptan.agent.server;

import dev.kaptan.runtime.adapter.BoundedPipe;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * The server's end of a connection that consists of two pipes. A write blocks until the client has
 * room for it, or has left.
 */
final class PipeEndPoint extends AbstractEndPoint {

    private static final SocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** Less than a pipe holds, so that the server is woken before a write of the client blocks. */
    private static final int SLICE_BYTES = 32 * 1024;

    private final BoundedPipe requests = new BoundedPipe();
    private final BoundedPipe responses = new BoundedPipe();
    private final Executor executor;
    private final Consumer<EndPoint> closed;
    private volatile boolean clientLeft;

    PipeEndPoint(Scheduler scheduler, Executor executor, Consumer<EndPoint> closed) {
        super(scheduler);
        this.executor = executor;
        this.closed = closed;
    }

    InProcessEndpoint.Connection client() {
        return new InProcessEndpoint.Connection(
                responses.input(),
                new RequestStream(),
                () -> {
                    clientLeft = true;
                    requests.end();
                    responses.closeReader();
                    wake();
                });
    }

    private final class RequestStream extends OutputStream {
        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            for (int done = 0; done < length; done += SLICE_BYTES) {
                requests.write(
                        ByteBuffer.wrap(
                                bytes, offset + done, Math.min(SLICE_BYTES, length - done)));
                wake();
            }
        }
    }

    private void wake() {
        try {
            if (isFillInterested()) {
                executor.execute(getFillInterest()::fillable);
            }
        } catch (RejectedExecutionException stopping) {
            close();
        }
    }

    @Override
    protected void needsFillInterest() {
        if (requests.isReadable()) {
            wake();
        }
    }

    @Override
    public int fill(ByteBuffer buffer) {
        int start = BufferUtil.flipToFill(buffer);
        int count = requests.poll(buffer);
        BufferUtil.flipToFlush(buffer, start);
        if (count < 0) {
            shutdownInput();
        }
        return count;
    }

    @Override
    public boolean flush(ByteBuffer... buffers) throws IOException {
        if (isOutputShutdown() || clientLeft) {
            throw new EofException("the connection was closed");
        }
        for (var buffer : buffers) {
            responses.write(buffer);
        }
        return true;
    }

    @Override
    protected void onIncompleteFlush() {
        throw new IllegalStateException("a flush writes everything");
    }

    @Override
    protected void doShutdownOutput() {
        responses.end();
    }

    @Override
    protected void doClose() {
        responses.end();
        requests.closeReader();
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        super.onClose(cause);
        closed.accept(this);
        getConnection().onClose(cause);
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return ADDRESS;
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
        return ADDRESS;
    }

    @Override
    public Object getTransport() {
        return this;
    }
}
