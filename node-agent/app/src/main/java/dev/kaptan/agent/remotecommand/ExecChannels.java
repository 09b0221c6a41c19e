package dev.kaptan.agent.remotecommand;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/** What a command tells its client: output, and how it ended. */
public final class ExecChannels {
    static final byte STDIN = 0;
    static final byte STDOUT = 1;
    static final byte STDERR = 2;
    static final byte ERROR = 3;
    static final byte RESIZE = 4;

    /** Followed by the number of the channel that ends (v5 only). */
    static final byte CLOSE = (byte) 255;

    /** Where frames go. Called by one thread at a time. */
    @FunctionalInterface
    public interface FrameSink {
        void send(ByteBuffer frame) throws IOException;
    }

    /** Takes the data of one channel to the client; called by any thread. */
    @FunctionalInterface
    interface ChannelWriter {
        void send(byte channel, byte[] data, int length) throws IOException;
    }

    private final boolean sendsStatus;
    private final ChannelWriter carrier;

    /** Writes frames: the number of a channel in one byte, then its data. */
    public ExecChannels(ChannelProtocol protocol, FrameSink sink) {
        this(protocol.sendsStatus(), framed(protocol, sink));
    }

    /**
     * @param sendsStatus whether the client reads a Status, or the words of a failure alone
     */
    ExecChannels(boolean sendsStatus, ChannelWriter carrier) {
        this.sendsStatus = sendsStatus;
        this.carrier = carrier;
    }

    private static ChannelWriter framed(ChannelProtocol protocol, FrameSink sink) {
        var sending = new ReentrantLock();
        return (channel, data, length) -> {
            var frame = protocol.frame(channel, data, length);
            sending.lock();
            try {
                sink.send(frame);
            } finally {
                sending.unlock();
            }
        };
    }

    void send(byte channel, byte[] data, int length) throws IOException {
        carrier.send(channel, data, length);
    }

    /** Tells how the command ended, in the Status that upstream's clients read the code from. */
    void exited(int code) throws IOException {
        if (code == 0) {
            status(new StatusBuilder().withStatus("Success"));
            return;
        }
        status(
                new StatusBuilder()
                        .withStatus("Failure")
                        .withReason("NonZeroExitCode")
                        .withMessage(
                                "command terminated with non-zero exit code: exit status " + code)
                        .withNewDetails()
                        .addNewCause(null, Integer.toString(code), "ExitCode")
                        .endDetails());
    }

    /** Tells that the command could not be run. */
    public void failed(String message) throws IOException {
        status(
                new StatusBuilder()
                        .withStatus("Failure")
                        .withReason("InternalError")
                        .withMessage(message)
                        .withCode(500));
    }

    private void status(StatusBuilder status) throws IOException {
        var text =
                sendsStatus
                        ? Serialization.asJson(status.withNewMetadata().endMetadata().build())
                        : Objects.requireNonNullElse(status.getMessage(), "");
        if (!text.isEmpty()) {
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            send(ERROR, bytes, bytes.length);
        }
    }
}
