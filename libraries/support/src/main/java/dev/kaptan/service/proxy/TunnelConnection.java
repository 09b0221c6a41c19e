package dev.kaptan.service.proxy;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Takes over the connection of an upgraded client and joins it with that of a server: bytes go
 * through both ways as they come, so that frames, close codes and the half-close of Kubernetes'
 * streams stay exactly as each side wrote them. The end of either side is the end of both, as a
 * WebSocket has no half-closed connection.
 */
public final class TunnelConnection extends AbstractConnection implements Connection.UpgradeTo {

    private static final Logger log = LoggerFactory.getLogger(TunnelConnection.class);
    private static final int BUFFER_BYTES = 16 * 1024;

    private final Backend server;
    private final Semaphore readable = new Semaphore(0);

    /** What the client sent right behind its handshake. */
    private ByteBuffer early = BufferUtil.EMPTY_BUFFER;

    /** The other side. */
    public interface Backend {

        InputStream in() throws IOException;

        OutputStream out() throws IOException;

        /** The client has gone, or the server itself; may be called more than once. */
        void end();
    }

    /** Begins when Jetty has written the answer 101 to a request of HTTP/1.1. */
    public static void begin(Request request, Backend server) {
        var connection = request.getConnectionMetaData();
        request.setAttribute(
                HttpStream.UPGRADE_CONNECTION_ATTRIBUTE,
                new TunnelConnection(
                        connection.getConnection().getEndPoint(),
                        connection.getConnector().getExecutor(),
                        server));
    }

    private TunnelConnection(EndPoint client, Executor executor, Backend server) {
        super(client, executor);
        this.server = server;
    }

    @Override
    public void onUpgradeTo(ByteBuffer alreadyRead) {
        early = BufferUtil.copy(alreadyRead);
    }

    @Override
    public void onOpen() {
        super.onOpen();
        getEndPoint().setIdleTimeout(0);
        BlockingIoThreads.builder().name("tunnel-to-server").start(() -> run(this::copyToServer));
        BlockingIoThreads.builder().name("tunnel-to-client").start(() -> run(this::copyToClient));
    }

    @Override
    public void onFillable() {
        readable.release();
    }

    @Override
    public void onFillInterestedFailed(Throwable cause) {
        readable.release();
        close();
    }

    @Override
    public void onClose(Throwable cause) {
        super.onClose(cause);
        server.end();
    }

    private void run(CopyTask copy) {
        try {
            copy.run();
        } catch (IOException | ExecutionException e) {
            log.debug("a tunnel ended", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private void copyToServer() throws IOException, InterruptedException {
        var out = server.out();
        out.write(BufferUtil.toArray(early));
        out.flush();
        var buffer = BufferUtil.allocate(BUFFER_BYTES);
        for (int read = getEndPoint().fill(buffer); read >= 0; read = getEndPoint().fill(buffer)) {
            if (read == 0) {
                fillInterested();
                readable.acquire();
            } else {
                out.write(buffer.array(), buffer.arrayOffset() + buffer.position(), read);
                out.flush();
                BufferUtil.clear(buffer);
            }
        }
    }

    private void copyToClient() throws IOException, InterruptedException, ExecutionException {
        var in = server.in();
        var buffer = new byte[BUFFER_BYTES];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            var written = new Callback.Completable();
            getEndPoint().write(written, ByteBuffer.wrap(buffer, 0, read));
            written.get();
        }
    }

    @FunctionalInterface
    private interface CopyTask {
        void run() throws IOException, InterruptedException, ExecutionException;
    }
}
