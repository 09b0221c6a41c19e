package dev.kaptan.runtime.spdy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyGoAwayFrame;
import io.netty.handler.codec.spdy.SpdyHeadersFrame;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdyStreamStatus;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One side of a SPDY/3.1 connection. Frames are encoded and decoded on the callers' threads, so a
 * slow reader slows the sender down. SPDY flow control is not implemented, because Kubernetes does
 * not use it. Any thread may send; only one at a time may receive. The buffers that it hands out
 * have an array, and are reused after the call.
 */
public final class SpdySession implements AutoCloseable {

    private static final int MAX_DATA_FRAME_BYTES = 32 * 1024;

    /** Sends bytes to the peer; called by one thread at a time. */
    @FunctionalInterface
    public interface ByteSink {
        void send(ByteBuffer bytes) throws IOException;
    }

    /** Receives the peer's frames. */
    public interface FrameListener {

        /** Called when the peer opens a stream. Header names are case-insensitive. */
        default void opened(int stream, Map<String, String> headers) throws IOException {}

        void data(int stream, ByteBuffer bytes) throws IOException;

        /** Called when the peer has finished sending on this stream. */
        default void ended(int stream) throws IOException {}

        /** Called when the peer has reset the stream. */
        default void reset(int stream) throws IOException {}
    }

    private final ByteSink byteSink;
    private final ReentrantLock sending = new ReentrantLock();
    private final ReentrantLock receiving = new ReentrantLock();
    private final EmbeddedChannel encoder = codec();
    private final EmbeddedChannel decoder = codec();
    private ByteBuffer outgoing = ByteBuffer.allocate(0);
    private ByteBuffer incoming = ByteBuffer.allocate(0);
    private int lastStream = -1;
    private volatile int lastPing;

    public SpdySession(ByteSink byteSink) {
        this.byteSink = byteSink;
    }

    private static EmbeddedChannel codec() {
        return new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    }

    /** Opens a bidirectional stream as a client; returns its ID. */
    public int open(Map<String, String> headers) throws IOException {
        sending.lock();
        try {
            lastStream += 2;
            var frame = new DefaultSpdySynStreamFrame(lastStream, 0, (byte) 0);
            headers.forEach((name, value) -> frame.headers().set(name, value));
            send(frame);
            return lastStream;
        } finally {
            sending.unlock();
        }
    }

    /**
     * Accepts a stream that the peer opened. The reply has a dummy header, because Netty omits an
     * empty header block and Kubernetes clients cannot read a reply without one.
     */
    public void reply(int stream) throws IOException {
        var frame = new DefaultSpdySynReplyFrame(stream);
        frame.headers().set("accepted", "true");
        send(frame);
    }

    public void write(int stream, byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; sent += MAX_DATA_FRAME_BYTES) {
            int count = Math.min(MAX_DATA_FRAME_BYTES, length - sent);
            send(
                    new DefaultSpdyDataFrame(
                            stream, Unpooled.wrappedBuffer(bytes, offset + sent, count)));
        }
    }

    /** Half-closes the stream; the peer reads end-of-file. */
    public void end(int stream) throws IOException {
        send(new DefaultSpdyDataFrame(stream).setLast(true));
    }

    /** Aborts or rejects a stream. */
    public void reset(int stream) throws IOException {
        send(new DefaultSpdyRstStreamFrame(stream, SpdyStreamStatus.CANCEL));
    }

    /** Sends a ping, which fails if the client has disconnected. For servers only. */
    public void ping() throws IOException {
        sending.lock();
        try {
            int ping = lastPing + 2;
            lastPing = ping;
            send(new DefaultSpdyPingFrame(ping));
        } finally {
            sending.unlock();
        }
    }

    private void send(SpdyFrame frame) throws IOException {
        sending.lock();
        try {
            if (!encoder.isOpen()) {
                throw new IOException("the connection was closed");
            }
            encoder.writeOutbound(frame);
            for (ByteBuf bytes = encoder.readOutbound();
                    bytes != null;
                    bytes = encoder.readOutbound()) {
                outgoing = moved(bytes, outgoing);
                byteSink.send(outgoing);
            }
        } finally {
            sending.unlock();
        }
    }

    /**
     * Decodes bytes from the peer, which may contain partial frames, and passes each complete frame
     * to the listener.
     *
     * @return false once the peer has ended the session
     */
    public boolean receive(ByteBuffer bytes, FrameListener frameListener) throws IOException {
        receiving.lock();
        try {
            if (!decoder.isOpen()) {
                return false;
            }
            decode(decoder.alloc().buffer(bytes.remaining()).writeBytes(bytes));
            for (Object frame = decoder.readInbound();
                    frame != null;
                    frame = decoder.readInbound()) {
                if (!deliver(frame, frameListener)) {
                    return false;
                }
            }
            // Netty drops the bytes that it has decoded only when no frame refers to them.
            decoder.pipeline().fireChannelReadComplete();
            return true;
        } finally {
            receiving.unlock();
        }
    }

    private void decode(ByteBuf bytes) throws IOException {
        try {
            decoder.writeInbound(bytes);
        } catch (Exception e) { // Netty throws an undeclared checked exception
            throw new IOException("the peer does not speak SPDY/3.1", e);
        }
    }

    private boolean deliver(Object frame, FrameListener frameListener) throws IOException {
        switch (frame) {
            case SpdyDataFrame data -> deliverData(data, frameListener);
            case SpdySynStreamFrame opening -> {
                frameListener.opened(opening.streamId(), headers(opening));
                if (opening.isLast()) {
                    frameListener.ended(opening.streamId());
                }
            }
            case SpdyRstStreamFrame reset -> frameListener.reset(reset.streamId());
            case SpdyPingFrame ping when isPingReply(ping) -> {}
            case SpdyPingFrame ping -> send(ping);
            case SpdyGoAwayFrame goodbye -> {
                return false;
            }
            default -> {} // replies and settings need no action
        }
        return true;
    }

    /**
     * Returns whether a ping is the reply to one that this server sent; server pings have even IDs.
     */
    private boolean isPingReply(SpdyPingFrame ping) {
        return lastPing > 0 && ping.id() % 2 == 0;
    }

    private void deliverData(SpdyDataFrame frame, FrameListener frameListener) throws IOException {
        incoming = moved(frame.content(), incoming);
        if (incoming.hasRemaining()) {
            frameListener.data(frame.streamId(), incoming);
        }
        if (frame.isLast()) {
            frameListener.ended(frame.streamId());
        }
    }

    /** Releases a buffer of Netty, and returns its bytes in the spare buffer or a larger one. */
    private static ByteBuffer moved(ByteBuf bytes, ByteBuffer spare) {
        int length = bytes.readableBytes();
        var buffer = spare.capacity() < length ? ByteBuffer.allocate(length) : spare;
        bytes.readBytes(buffer.array(), 0, length).release();
        return buffer.clear().limit(length);
    }

    private static Map<String, String> headers(SpdyHeadersFrame frame) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        frame.headers()
                .forEach(header ->
                        headers.put(header.getKey().toString(), header.getValue().toString()));
        return headers;
    }

    /** Releases the compressors, waiting for an active receiver to finish. Idempotent. */
    @Override
    public void close() {
        close(sending, encoder);
        close(receiving, decoder);
    }

    private static void close(ReentrantLock lock, EmbeddedChannel codec) {
        lock.lock();
        try {
            if (codec.isOpen()) {
                codec.finishAndReleaseAll();
            }
        } finally {
            lock.unlock();
        }
    }
}
