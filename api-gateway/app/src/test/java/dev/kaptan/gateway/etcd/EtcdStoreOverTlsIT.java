package dev.kaptan.gateway.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.gateway.TestPki;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Tests the etcd adapter over TLS, with and without client certificates. */
@EnabledIf(
        value = "dev.kaptan.gateway.etcd.EtcdProcess#installed",
        disabledReason = "no etcd on the PATH")
class EtcdStoreOverTlsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** A store that rejects the handshake is retried until the call's deadline. */
    private static final Duration REJECTION_TIMEOUT = Duration.ofSeconds(3);

    private @TempDir Path folder;
    private TestPki pki;
    private TestPki others;
    private TestPki.Identity server;
    private TestPki.Identity gateway;
    private @Nullable EtcdProcess etcd;

    @BeforeEach
    void issue() throws Exception {
        pki = TestPki.in(folder, "ca");
        others = TestPki.in(Files.createDirectory(folder.resolve("others")), "other-ca");
        server = pki.server("etcd");
        gateway = pki.client("CN=gateway");
    }

    @AfterEach
    void stop() throws Exception {
        if (etcd != null) {
            etcd.close();
        }
    }

    @Test
    void theCaIsEnoughIfNoClientCertificateIsRequired() throws Exception {
        etcd = EtcdProcess.overTls(folder.resolve("data"), server);
        assertServes(etcd.uri(), pki, null);
        assertServes(etcd.uri(), pki, gateway);
        assertRejected(etcd.uri(), others, null);
    }

    @Test
    void presentsAClientCertificateIfOneIsRequired() throws Exception {
        etcd = EtcdProcess.overMutualTls(folder.resolve("data"), server, pki.authorityFile());
        assertServes(etcd.uri(), pki, gateway);
        assertRejected(etcd.uri(), pki, null);
        assertRejected(etcd.uri(), pki, others.client("CN=gateway"));
    }

    private static void assertServes(URI uri, TestPki trusted, TestPki.@Nullable Identity identity)
            throws Exception {
        try (var store = store(uri, trusted, identity, TIMEOUT)) {
            var seen = new RecordingListener();
            var put = (WriteOutcome.Done) store.put("/a", new byte[] {'1'}, modRevision(store));
            try (var watch = store.watch("/a", put.revision(), seen)) {
                assertThat(seen.next()).startsWith("put /a 1");
            }
        }
    }

    private static long modRevision(EtcdStore store) {
        var entry = store.get("/a");
        return entry == null ? 0 : entry.modRevision();
    }

    private static void assertRejected(
            URI uri, TestPki trusted, TestPki.@Nullable Identity identity) {
        try (var store = store(uri, trusted, identity, REJECTION_TIMEOUT)) {
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> store.get("/a"))
                    .extracting(StoreException::reason)
                    .isEqualTo(StoreException.Reason.UNAVAILABLE);
        }
    }

    private static EtcdStore store(
            URI uri, TestPki trusted, TestPki.@Nullable Identity identity, Duration deadline) {
        var shown =
                identity == null
                        ? null
                        : new EtcdEndpoints.Identity(identity.certificate(), identity.key());
        return new EtcdStore(
                new EtcdEndpoints(
                        List.of(uri), new EtcdEndpoints.Tls(trusted.authorityFile(), shown)),
                Clock.systemUTC(),
                new SimpleMeterRegistry(),
                deadline);
    }
}
