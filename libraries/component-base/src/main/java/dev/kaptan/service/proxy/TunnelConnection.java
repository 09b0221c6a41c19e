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
 * Takes over an upgraded client connection and tunnels it to a backend. Bytes are copied unchanged
 * in both directions, which preserves frames, close codes and Kubernetes' in-band stream close
 * signals. When either side closes its connection, the other is closed too, because WebSocket has
 * no half-closed state.
 */
public final class TunnelConnection extends AbstractConnection implements Connection.UpgradeTo {

    private static final Logger log = LoggerFactory.getLogger(TunnelConnection.class);
    private static final int BUFFER_BYTES = 16 * 1024;

    private final Backend backend;
    private final Semaphore readable = new Semaphore(0);

    /** Bytes that the client sent directly after its handshake. */
    private ByteBuffer prefetched = BufferUtil.EMPTY_BUFFER;

    /** The backend side of the tunnel. */
    public interface Backend {

        InputStream in() throws IOException;

        OutputStream out() throws IOException;

        /** Called when the client or the backend has disconnected; may be called more than once. */
        void end();
    }

    /** Starts the tunnel once Jetty has written the 101 response to an HTTP/1.1 request. */
    public static void begin(Request request, Backend backend) {
        var connection = request.getConnectionMetaData();
        request.setAttribute(
                HttpStream.UPGRADE_CONNECTION_ATTRIBUTE,
                new TunnelConnection(
                        connection.getConnection().getEndPoint(),
                        connection.getConnector().getExecutor(),
                        backend));
    }

    private TunnelConnection(EndPoint client, Executor executor, Backend backend) {
        super(client, executor);
        this.backend = backend;
    }

    @Override
    public void onUpgradeTo(ByteBuffer alreadyRead) {
        prefetched = BufferUtil.copy(alreadyRead);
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
        backend.end();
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
        var out = backend.out();
        out.write(BufferUtil.toArray(prefetched));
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
        var in = backend.in();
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
