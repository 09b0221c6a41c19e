package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.gateway.TestPki;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Shares an etcd's compaction with a real kube-apiserver. */
@Tag("nightly")
class CompactionBesideUpstreamIT {
    private static final String UPSTREAM =
            System.getenv()
                    .getOrDefault("KAPTAN_KUBERNETES", "/usr/local/lib/kaptan-test/kubernetes");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static long lastRound(EtcdStore store) {
        var entry = store.get("compact_rev_key");
        return entry == null ? 0 : entry.modRevision();
    }

    private static long awaitRoundOfUpstream(EtcdStore store) {
        long before = lastRound(store);
        return Polling.await("a round of kube-apiserver", TIMEOUT)
                .until(() -> lastRound(store), round -> round > before);
    }

    @Test
    void eachYieldsToTheOtherAndSucceedsIt(@TempDir Path folder) throws Exception {
        var signer = TestPki.in(folder, "ca").client("CN=tokens");
        try (var etcd = EtcdProcess.ofVersion35(folder.resolve("data"));
                var store =
                        new EtcdStore(
                                etcd.endpoints(), Clock.systemUTC(), new SimpleMeterRegistry())) {
            var compactor = store.compactor();
            store.put(StoreIdentity.KEY, new byte[0], 0);
            compactor.runRound();
            var upstream =
                    ExternalCommand.of(
                            UPSTREAM + "/bin/kube-apiserver",
                            "--etcd-servers=" + etcd.uri(),
                            "--etcd-prefix=/upstream",
                            "--etcd-compaction-interval=5s",
                            "--bind-address=127.0.0.1",
                            "--advertise-address=127.0.0.1",
                            "--secure-port=" + FreePort.any(),
                            "--cert-dir=" + folder,
                            "--endpoint-reconciler-type=none",
                            "--service-account-issuer=https://a",
                            "--service-account-key-file=" + signer.certificate(),
                            "--service-account-signing-key-file=" + signer.key());
            try (var _ = upstream.start()) {
                for (int i = 0; i < 2; i++) {
                    long round = awaitRoundOfUpstream(store);
                    compactor.runRound();
                    assertThat(lastRound(store)).isEqualTo(round);
                }
            }
            long last = lastRound(store);
            compactor.runRound();
            assertThat(lastRound(store)).isGreaterThan(last);
        }
    }
}
