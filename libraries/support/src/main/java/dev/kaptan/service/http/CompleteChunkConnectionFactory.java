package dev.kaptan.service.http;

import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * HTTP/1.1 whose chunks (RFC 9112, section 7.1) are sent whole. Jetty sends the line end of a chunk
 * in front of the next one. Clients such as Python's urllib3 hand a chunk on when they have read
 * its end, so that they would see each event of a stream only when the next one comes.
 */
public final class CompleteChunkConnectionFactory extends HttpConnectionFactory {

    public CompleteChunkConnectionFactory(HttpConfiguration configuration) {
        super(configuration);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        var connection =
                new HttpConnection(getHttpConfiguration(), connector, endPoint) {
                    @Override
                    protected HttpGenerator newHttpGenerator() {
                        return new CompleteChunkGenerator();
                    }
                };
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, endPoint);
    }

    /**
     * Jetty asks once more when it has written a chunk. Then it gets the line end, which is left
     * out in front of the next chunk.
     */
    private static final class CompleteChunkGenerator extends HttpGenerator {

        private static final int LINE_END = 2;

        private boolean open;
        private boolean ended;

        @Override
        public void reset() {
            super.reset();
            open = false;
            ended = false;
        }

        @Override
        public Result generateResponse(
                MetaData.@Nullable Response info,
                boolean head,
                @Nullable ByteBuffer header,
                @Nullable ByteBuffer chunk,
                @Nullable ByteBuffer content,
                boolean last)
                throws IOException {
            boolean more = BufferUtil.hasContent(content);
            if (open && !more && !last) {
                return end(chunk);
            }
            Result result = super.generateResponse(info, head, header, chunk, content, last);
            if (result == Result.FLUSH && !head) {
                if (ended && chunk != null && chunk.hasRemaining()) {
                    chunk.position(chunk.position() + LINE_END);
                    ended = false;
                }
                open = more && !last && isChunking();
            }
            return result;
        }

        private Result end(@Nullable ByteBuffer chunk) {
            if (chunk == null) {
                return Result.NEED_CHUNK;
            }
            BufferUtil.clearToFill(chunk);
            BufferUtil.putCRLF(chunk);
            BufferUtil.flipToFlush(chunk, 0);
            open = false;
            ended = true;
            return Result.FLUSH;
        }
    }
}
