package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamsContract;
import dev.kaptan.runtime.TestCommands;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("nightly")
class DockerStreamsIT extends StreamsContract {

    private static final int KILLED = 137;

    @Override
    protected NodeUnderTest node() {
        return DockerTestNode.create();
    }

    @Test
    void killsACommandWhoseTerminalIsGone() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        var options = new StreamOptions(true, true, false, true);
        try (var session = runtime.openExec(id, List.of("sh", "-c", "sleep 1000; :"), options)) {
            session.hangUp();
            assertThat(session.awaitExit()).isEqualTo(KILLED);
            session.hangUp();
        }
    }
}
