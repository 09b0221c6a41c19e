package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.testing.Polling;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

class FirewallReloadTest {

    private static final class ReloadingHost implements PrivilegedHostAccess {
        final AtomicBoolean flushed = new AtomicBoolean();
        final List<String> programs = new CopyOnWriteArrayList<>();

        @Override
        public String runNft(String script) throws IOException {
            // Changes succeed, so that only the check of a sync without any can find the loss.
            if (script.startsWith("list chain") && flushed.getAndSet(false)) {
                throw new IOException("No such file or directory");
            }
            return "";
        }

        @Override
        public String output(List<String> command) {
            programs.add(command.getFirst());
            return "";
        }

        @Override
        public void setKernelFlag(Path file, boolean on) {}
    }

    @Test
    void aSyncThatFindsTheTableMissingOpensTheFirewallAgain() throws Exception {
        var host = new ReloadingHost();
        var clock = InstantSource.system();
        var settings =
                new ProxySettings(
                        "test", "198.18.0.0/16", "10.96.0.0/16", null, Set.of("n"), null, true);
        try (var api = new TestApiServer();
                var informers = new SharedInformers(api.client, SkippedObjectListener.toLog());
                var controllers = new ControllerFactory(new SimpleMeterRegistry(), clock, "test");
                var proxy =
                        ServiceProxy.on(
                                host,
                                _ -> {},
                                settings,
                                informers,
                                controllers,
                                NftRuleSource.NONE,
                                () -> "",
                                new WarningEventReporter((_, _, _) -> {}, clock))) {
            proxy.start();
            informers.start();
            Polling.await(Duration.ofMinutes(1)).until(proxy::awaitWorking);
            host.programs.clear();

            host.flushed.set(true);

            Polling.await(Duration.ofSeconds(30))
                    .until(() -> proxy.awaitSync() && !host.flushed.get());
            // The sync that has found the loss may be a later one, which this call outlasts.
            assertThat(proxy.awaitSync()).isTrue();
            assertThat(host.programs).contains("iptables");
        }
    }
}
