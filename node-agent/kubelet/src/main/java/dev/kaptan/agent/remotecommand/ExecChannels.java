package dev.kaptan.agent.remotecommand;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.runtime.ExecResult;

import io.fabric8.kubernetes.api.model.StatusBuilder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Sends a command's output and exit status to its client. */
public final class ExecChannels {
    static final byte STDIN = 0;
    static final byte STDOUT = 1;
    static final byte STDERR = 2;
    static final byte ERROR = 3;
    static final byte RESIZE = 4;

    /** Starts a v5 close message. The next byte is the number of the closed channel. */
    static final byte CLOSE = (byte) 255;

    /** Sends the data of one channel to the client; may be called from any thread. */
    @FunctionalInterface
    interface ChannelWriter {
        void send(byte channel, byte[] data, int length) throws IOException;
    }

    private final boolean sendsStatus;
    private final ChannelWriter writer;

    /** Creates channels that send each message as a frame of the given WebSocket subprotocol. */
    public ExecChannels(ChannelProtocol protocol, ChannelFrameWriter.Sink sink) {
        this(protocol.sendsStatus(), new ChannelFrameWriter(protocol, sink)::send);
    }

    /**
     * @param sendsStatus whether the client expects a Status rather than a plain error message
     */
    ExecChannels(boolean sendsStatus, ChannelWriter writer) {
        this.sendsStatus = sendsStatus;
        this.writer = writer;
    }

    void send(byte channel, byte[] data, int length) throws IOException {
        writer.send(channel, data, length);
    }

    /** Tells a WebSocket client that the streams are open, on the first one that it reads. */
    public void sendReady(boolean stdout, boolean stderr) throws IOException {
        send(stdout ? STDOUT : stderr ? STDERR : ERROR, new byte[0], 0);
    }

    /** Sends the output of a command that has already exited, then its exit code. */
    public void sendResult(ExecResult result) throws IOException {
        if (result.stdout().length > 0) {
            send(STDOUT, result.stdout(), result.stdout().length);
        }
        if (result.stderr().length > 0) {
            send(STDERR, result.stderr(), result.stderr().length);
        }
        sendExitStatus(result.exitCode());
    }

    /** Sends the exit code as a {@code metav1.Status}, in the format that client-go expects. */
    void sendExitStatus(int code) throws IOException {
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

    /** Reports that the command could not be run. */
    public void sendFailure(String message) throws IOException {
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
                        ? ModelSerialization.SHARED.asJson(
                                status.withNewMetadata().endMetadata().build())
                        : Objects.requireNonNullElse(status.getMessage(), "");
        if (!text.isEmpty()) {
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            send(ERROR, bytes, bytes.length);
        }
    }
}
