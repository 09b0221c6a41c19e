package dev.kaptan.service.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(60)
class ResponsePipeTest {

    private final AtomicInteger closes = new AtomicInteger();
    private final ResponsePipe pipe = new ResponsePipe(closes::incrementAndGet);

    @Test
    void aFullPipeBlocksItsWriterUntilTheReaderClosesIt() throws Exception {
        pipe.write(new byte[ResponsePipe.CAPACITY_BYTES]);
        var write =
                new FutureTask<Void>(() -> {
                    pipe.write(new byte[1]);
                    return null;
                });
        var writer = Thread.ofPlatform().start(write);
        Polling.await("a blocked writer").until(() -> writer.getState() == Thread.State.WAITING);

        pipe.close();
        assertThatThrownBy(write::get).hasCauseInstanceOf(IOException.class);
        assertThat(closes).hasValue(1);
    }

    @Test
    void anAbortedBodyFailsAfterItsLastBytes() throws IOException {
        pipe.write(new byte[] {7});
        pipe.end(new IOException("aborted"));

        assertThat(pipe.read()).isEqualTo(7);
        assertThatThrownBy(pipe::read).hasMessage("aborted");
        pipe.close();
        assertThat(closes).hasValue(0);
    }
}
