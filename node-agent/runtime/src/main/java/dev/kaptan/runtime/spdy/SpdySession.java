package dev.kaptan.runtime.spdy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One side of a SPDY/3.1 connection. Netty writes and reads the frames; the threads are the
 * callers', so that a slow reader slows the sender down. There are no windows: Kubernetes' servers
 * and clients neither send nor heed them. Any thread may send, one at a time may receive.
 */
public final class SpdySession implements AutoCloseable {

    private static final int PIECE = 32 * 1024;

    /** Takes bytes to the other side; called by one thread at a time. */
    @FunctionalInterface
    public interface ByteSink {
        void send(byte[] bytes) throws IOException;
    }

    /** Takes what the other side sends. */
    public interface FrameListener {

        /**
         * @param headers by name, in any case
         */
        default void opened(int stream, Map<String, String> headers) throws IOException {}

        void data(int stream, byte[] bytes) throws IOException;

        /** The other side sends no more on this stream. */
        default void ended(int stream) throws IOException {}

        /** The other side has given the stream up. */
        default void reset(int stream) throws IOException {}
    }

    private final ByteSink carrier;
    private final ReentrantLock sending = new ReentrantLock();
    private final ReentrantLock receiving = new ReentrantLock();
    private final EmbeddedChannel encoder = codec();
    private final EmbeddedChannel decoder = codec();
    private int lastStream = -1;
    private volatile int lastPing;

    public SpdySession(ByteSink carrier) {
        this.carrier = carrier;
    }

    private static EmbeddedChannel codec() {
        return new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    }

    /** Opens a stream for both directions, as a client; returns its number. */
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
     * Accepts a stream that the other side opened. Netty leaves an empty block of headers out, and
     * Kubernetes' clients cannot read a reply without one: it has a header that means nothing.
     */
    public void reply(int stream) throws IOException {
        var frame = new DefaultSpdySynReplyFrame(stream);
        frame.headers().set("accepted", "true");
        send(frame);
    }

    public void write(int stream, byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; sent += PIECE) {
            int count = Math.min(PIECE, length - sent);
            send(
                    new DefaultSpdyDataFrame(
                            stream, Unpooled.copiedBuffer(bytes, offset + sent, count)));
        }
    }

    /** The other side reads end-of-file from the stream. */
    public void end(int stream) throws IOException {
        send(new DefaultSpdyDataFrame(stream).setLast(true));
    }

    /** Gives a stream up, or refuses it. */
    public void reset(int stream) throws IOException {
        send(new DefaultSpdyRstStreamFrame(stream, SpdyStreamStatus.CANCEL));
    }

    /** Finds out whether the client is still there: sending fails where it is not. For servers. */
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
                byte[] copy = ByteBufUtil.getBytes(bytes);
                bytes.release();
                carrier.send(copy);
            }
        } finally {
            sending.unlock();
        }
    }

    /**
     * Takes bytes of the other side, cut anywhere, and hands over the frames that they complete.
     *
     * @return false when the other side has said goodbye
     */
    public boolean receive(byte[] bytes, int length, FrameListener receiver) throws IOException {
        receiving.lock();
        try {
            if (!decoder.isOpen()) {
                return false;
            }
            decode(Unpooled.copiedBuffer(bytes, 0, length));
            for (Object frame = decoder.readInbound();
                    frame != null;
                    frame = decoder.readInbound()) {
                if (!deliver(frame, receiver)) {
                    return false;
                }
            }
            return true;
        } finally {
            receiving.unlock();
        }
    }

    private void decode(ByteBuf bytes) throws IOException {
        try {
            decoder.writeInbound(bytes);
        } catch (Exception e) { // Netty's is a checked one that nothing declares
            throw new IOException("the other side does not speak SPDY/3.1", e);
        }
    }

    private boolean deliver(Object frame, FrameListener receiver) throws IOException {
        switch (frame) {
            case SpdyDataFrame data -> deliverData(data, receiver);
            case SpdySynStreamFrame opening -> {
                receiver.opened(opening.streamId(), headers(opening));
                if (opening.isLast()) {
                    receiver.ended(opening.streamId());
                }
            }
            case SpdyRstStreamFrame reset -> receiver.reset(reset.streamId());
            case SpdyPingFrame ping when isAnswer(ping) -> {}
            case SpdyPingFrame ping -> send(ping);
            case SpdyGoAwayFrame goodbye -> {
                return false;
            }
            default -> {} // replies and settings ask for nothing
        }
        return true;
    }

    /** Pings of a server have even numbers, those of a client odd ones. */
    private boolean isAnswer(SpdyPingFrame ping) {
        return lastPing > 0 && ping.id() % 2 == 0;
    }

    private static void deliverData(SpdyDataFrame frame, FrameListener receiver) throws IOException {
        byte[] bytes = ByteBufUtil.getBytes(frame.content());
        frame.release();
        if (bytes.length > 0) {
            receiver.data(frame.streamId(), bytes);
        }
        if (frame.isLast()) {
            receiver.ended(frame.streamId());
        }
    }

    private static Map<String, String> headers(SpdyHeadersFrame frame) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        frame.headers()
                .forEach(header ->
                        headers.put(header.getKey().toString(), header.getValue().toString()));
        return headers;
    }

    /** Frees the compressors; waits for a receiver that is at work. Idempotent. */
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
