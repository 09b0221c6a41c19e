package dev.kaptan.network.http;

import dev.kaptan.service.http.KeepAliveProbes;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;

import jdk.net.ExtendedSocketOptions;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** What the proxy's connections to clients and to Pods have in common. */
final class ProxyChannels {

    /** The limit on a message's first line, and on its headers. */
    static final int MAX_HEAD_BYTES = 32 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(ProxyChannels.class);

    private static final int MAX_CHUNK_BYTES = 64 * 1024;

    private ProxyChannels() {}

    static ChannelHandler initializer(Consumer<Channel> setUp) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                setUp.accept(channel);
            }
        };
    }

    static HttpDecoderConfig decoderConfig() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                .setMaxHeaderSize(MAX_HEAD_BYTES)
                .setMaxChunkSize(MAX_CHUNK_BYTES)
                .setStrictLineParsing(true);
    }

    /** Makes the kernel detect a peer that disappeared without closing its connection. */
    static void probeWhenIdle(Channel channel) {
        var config = channel.config();
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        config.setOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                KeepAliveProbes.FIRST_PROBE_SECONDS);
        config.setOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                KeepAliveProbes.PROBE_INTERVAL_SECONDS);
        config.setOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KeepAliveProbes.PROBES);
    }

    /**
     * Writes a message without flushing. A failed write needs no handling, because the channel then
     * closes or raises an exception.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    static void write(Channel channel, Object message) {
        channel.write(message, channel.voidPromise());
    }

    /**
     * Flushes after the event loop has read all ready channels. A write wakes the peer, which on
     * the same host often takes the core and its caches between two requests.
     */
    static void flushSoon(Channel channel) {
        channel.eventLoop().execute(channel::flush);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if closing fails
    static void close(Channel channel) {
        channel.close();
    }

    /**
     * Closes a channel after an error. Peers cause these all the time, so they are not warnings.
     */
    static void close(Channel channel, Throwable cause) {
        LOG.debug("closing {}", channel, cause);
        close(channel);
    }

    /** Runs an action on the future's event loop when the future has succeeded or failed. */
    @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the same future
    static void whenDone(Future<?> future, Runnable action) {
        future.addListener(_ -> action.run());
    }

    /** Runs the next step when one has succeeded. A failure of either fails the result. */
    static void then(Future<?> step, Promise<?> result, Runnable next) {
        whenDone(
                step,
                () -> {
                    if (!step.isSuccess()) {
                        result.tryFailure(step.cause());
                        return;
                    }
                    try {
                        next.run();
                    } catch (RuntimeException e) {
                        result.tryFailure(e);
                    }
                });
    }

    /** Runs blocking work on a virtual thread, and completes the result on the event loop. */
    static <T> Future<T> offLoop(EventExecutor loop, Callable<T> work) {
        Promise<T> result = loop.newPromise();
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        result.trySuccess(work.call());
                    } catch (Exception e) {
                        result.tryFailure(e);
                    }
                });
        return result;
    }
}
