package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.CollectingLogSink;
import dev.kaptan.runtime.LogSink.LogStream;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class DeduplicatingLogSinkTest {

    private static final Instant START = Instant.parse("2026-11-26T16:00:00Z");

    private final CollectingLogSink log = new CollectingLogSink();

    private record LogMessage(Instant time, String text, LogStream stream) {

        byte[] bytes() {
            var format = new DateTimeFormatterBuilder().appendInstant(9).toFormatter();
            return (format.format(time) + " " + text).getBytes(UTF_8);
        }
    }

    @Test
    void passesRereadMessagesOnOnlyOnce() throws IOException {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 200; round++) {
            List<LogMessage> written = messages(random, 60);
            var once = new CollectingLogSink();
            write(written, once);
            var repeated = new CollectingLogSink();
            var filter = new DeduplicatingLogSink(new LineJoiningLogSink(repeated, false));
            for (int next = 0; next < written.size(); ) {
                int end = random.nextInt(next, written.size()) + 1;
                send(written.subList(random.nextInt(next + 1), end), filter);
                next = end;
            }
            assertThat(repeated.stdout()).as("seed %d", seed).isEqualTo(once.stdout());
            assertThat(repeated.stderr()).as("seed %d", seed).isEqualTo(once.stderr());
        }
    }

    private static List<LogMessage> messages(SplittableRandom random, int count) {
        var messages = new ArrayList<LogMessage>();
        Instant time = START;
        for (int i = 0; i < count; i++) {
            time = time.plusNanos(random.nextLong(1, 1_000_000));
            var stream = random.nextBoolean() ? LogStream.STDOUT : LogStream.STDERR;
            messages.add(new LogMessage(time, "line " + i + "\n", stream));
        }
        return messages;
    }

    private static void write(List<LogMessage> messages, CollectingLogSink log) throws IOException {
        for (var message : messages) {
            log.write(message.text().getBytes(UTF_8), message.stream());
        }
    }

    private static void send(List<LogMessage> messages, DeduplicatingLogSink filter)
            throws IOException {
        for (var message : messages) {
            filter.write(message.bytes(), message.stream());
        }
    }

    @Test
    void keepsASplitLineIntactWithOneTimestamp() throws IOException {
        var filter = new DeduplicatingLogSink(new LineJoiningLogSink(log, true));
        send(
                List.of(
                        new LogMessage(START, "a long ", LogStream.STDOUT),
                        new LogMessage(START, "line\n", LogStream.STDOUT),
                        new LogMessage(START.plusNanos(1), "next\n", LogStream.STDOUT)),
                filter);
        assertThat(log.stdout())
                .isEqualTo(
                        "2026-11-26T16:00:00.000000000Z a long line\n"
                                + "2026-11-26T16:00:00.000000001Z next\n");
    }

    @Test
    void resumesBeforeTheLaggingStream() throws IOException {
        var filter = new DeduplicatingLogSink(log);
        assertThat(filter.resumeFrom(null)).isNull();
        assertThat(filter.resumeFrom(START)).isEqualTo(START);
        send(
                List.of(
                        new LogMessage(START.plusSeconds(5), "a\n", LogStream.STDERR),
                        new LogMessage(START.plusSeconds(9), "b\n", LogStream.STDOUT)),
                filter);
        assertThat(filter.resumeFrom(null)).isEqualTo(START.plusSeconds(4));
        assertThat(filter.resumeFrom(START.plusSeconds(5))).isEqualTo(START.plusSeconds(5));
    }

    @Test
    void rejectsAMessageWithoutATimestamp() {
        var filter = new DeduplicatingLogSink(log);
        assertThatThrownBy(() -> filter.write("bare\n".getBytes(UTF_8), LogStream.STDOUT))
                .hasMessage("the engine sent a log message without a timestamp");
    }
}
