package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tests an agent that runs in a container, as in the Compose cluster. */
@EnabledOnOs(OS.LINUX)
@ResourceLock(AgentUnderTest.NODE)
class HostThroughEngineTest {

    /** A host that lacks all network configuration programs. */
    private static final class HostWithoutNetworkTools implements ContainerScript {
        private final Set<String> arguments = ConcurrentHashMap.newKeySet();

        @Override
        public SimulatedBehavior behavior(ContainerSpec spec) {
            return SimulatedBehavior.runsForever();
        }

        @Override
        public ExecResult exec(Container container, List<String> command, byte[] stdin) {
            arguments.addAll(command);
            return new ExecResult(
                    127, new byte[0], "no such program".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void leavesNoContainerBehindIfTheHostCannotBeConfigured(@TempDir Path directory)
            throws Exception {
        var host = new HostWithoutNetworkTools();
        var runtime =
                new InMemoryContainerRuntime(Clock.systemUTC(), host)
                        .withImage(BuiltInImage.PAUSE.reference());
        try (var api = new TestApiServer();
                var agent =
                        AgentUnderTest.start(
                                api,
                                directory.resolve("data"),
                                new TestPki(directory),
                                runtime,
                                "--kaptan.agent.service-proxy.enabled=true",
                                "--kaptan.agent.service-proxy.in-container=true")) {
            assertThat(agent.url("/")).isNotEmpty();
        }
        assertThat(host.arguments).contains("nft");
        assertThat(runtime.sandboxes()).isEmpty();
    }
}
