package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.service.http.ConnectionBudget;
import dev.kaptan.state.TestPki;
import dev.kaptan.state.store.StoreStateMachine;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** The peer port is closed in a cluster of one member, so the listener contract does not see it. */
@Tag("nightly")
class PeerPortTest {

    @Test
    void anExhaustedBudgetClosesUnfinishedHandshakes(@TempDir Path directory) throws Exception {
        var pki = new TestPki(directory);
        try (var group = new TestRaftGroup<>(directory, 32 << 20, StoreStateMachine::new)) {
            group.useTls(
                    new RatisSettings.PeerTls(
                            pki.file("server.crt"), pki.file("server.key"), pki.file("ca.crt")));
            group.start("a", "b");
            var port =
                    new InetSocketAddress(
                            "127.0.0.1",
                            URI.create(group.peerUrl(group.leader().name())).getPort());

            try (var silent = new Socket(port.getAddress(), port.getPort())) {
                silent.setSoTimeout(200);
                // Sooner than the handshake's timeout of ten seconds.
                Polling.await("an eviction", Duration.ofSeconds(8))
                        .ignoreExceptions()
                        .until(() -> {
                            exhaustBudget();
                            return silent.getInputStream().read() < 0;
                        });
            }
            assertThat(group.follower()).isNotNull();
        }
    }

    /** Fills the budget with clients that are each smaller than one connection. */
    private static void exhaustBudget() {
        var evicted = new AtomicBoolean();
        var accounts = new ArrayList<ConnectionBudget.Account>();
        while (!evicted.get()) {
            var client = InetSocketAddress.createUnresolved("client" + accounts.size(), 1);
            accounts.add(
                    ConnectionBudget.PROCESS.open(
                            client,
                            new InetSocketAddress(1),
                            ConnectionBudget.CONNECTION_BYTES - 1,
                            () -> evicted.set(true)));
        }
        accounts.forEach(ConnectionBudget.Account::close);
    }
}
