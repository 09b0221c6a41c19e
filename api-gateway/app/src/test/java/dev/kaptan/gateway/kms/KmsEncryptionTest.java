package dev.kaptan.gateway.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Tests Secret encryption with a KMS plugin on a real socket. */
class KmsEncryptionTest {

    private static final String KEY = "/registry/secrets/default/login";
    private static final byte[] PLAIN = "{\"kind\":\"Secret\"}".getBytes(UTF_8);

    @TempDir private Path folder;
    private final AtomicLong now = new AtomicLong(1);
    private final List<KmsPluginPool> servers = new ArrayList<>();
    private Path socket;
    private FakeKmsPlugin kms;

    @BeforeEach
    void start() throws IOException {
        socket = folder.resolve("kms.sock");
        kms = new FakeKmsPlugin(socket);
    }

    @AfterEach
    void stop() throws IOException {
        servers.forEach(KmsPluginPool::close);
        kms.close();
    }

    /** Simulates an API server or a command that uses the same store. */
    private ReloadingEncryptionConfig server() throws IOException {
        return read(KmsPluginPool.forServer(now::get));
    }

    private ReloadingEncryptionConfig read(KmsPluginPool plugins) throws IOException {
        servers.add(plugins);
        var file =
                Files.writeString(
                        folder.resolve("encryption.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: EncryptionConfiguration
                        resources:
                        - resources: [secrets]
                          providers:
                          - kms: {apiVersion: v2, name: vault, endpoint: "unix://%s", timeout: 20s}
                          - identity: {}
                        """
                                .formatted(socket));
        return ReloadingEncryptionConfig.read(file, plugins, usable -> {});
    }

    private void advanceClock(Duration time) {
        now.addAndGet(time.toNanos());
    }

    @Test
    void anotherServerDecryptsWhatIsStoredEncrypted() throws IOException {
        byte[] stored = server().seal("secrets", KEY, PLAIN);
        assertThat(new String(stored, UTF_8))
                .startsWith("k8s:enc:kms:v2:vault:")
                .doesNotContain("Secret");
        assertThat(EncryptionConfigEditor.keyNameOf(stored)).isEqualTo("kms/vault");
        ReloadingEncryptionConfig other = server();
        assertThat(other.open("secrets", KEY, stored)).isEqualTo(PLAIN);
        assertThat(other.open("secrets", KEY, stored)).isEqualTo(PLAIN);
        assertThat(kms.decrypted).as("the plug-in is asked once for a seed").hasValue(1);
        assertThatThrownBy(() -> other.open("secrets", KEY + "2", stored))
                .hasMessageContaining("it was changed");
    }

    @Test
    void valuesOfAnOlderKeyAreStale() throws IOException {
        ReloadingEncryptionConfig server = server();
        byte[] stored = server.seal("secrets", KEY, PLAIN);
        assertThat(server.isStale("secrets", KEY, stored)).isFalse();
        kms.newKey("key-2");
        assertThat(server().isStale("secrets", KEY, stored)).as("for a new command").isTrue();
        assertThat(server().isStale("secrets", KEY, server().seal("secrets", KEY, PLAIN)))
                .isFalse();
        assertThat(server().open("secrets", KEY, stored)).isEqualTo(PLAIN);
    }

    @Test
    void writesContinueForThreeMinutesWithoutThePlugin() throws IOException {
        ReloadingEncryptionConfig server = server();
        byte[] stored = server.seal("secrets", KEY, PLAIN);
        assertThat(server.pluginFailure()).isEmpty();
        kms.health = "the vault is sealed";
        advanceClock(Duration.ofMinutes(2));
        server.seal("secrets", KEY, PLAIN);
        advanceClock(Duration.ofMinutes(2));
        assertThat(server.pluginFailure())
                .isEqualTo("got unexpected healthz status: the vault is sealed");
        assertThatThrownBy(() -> server.seal("secrets", KEY, PLAIN))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        e -> assertThat(e.reason()).isEqualTo(StoreException.Reason.UNAVAILABLE));
        assertThat(server.open("secrets", KEY, stored)).isEqualTo(PLAIN);

        kms.health = "ok";
        advanceClock(Duration.ofSeconds(4));
        assertThat(server.open("secrets", KEY, server.seal("secrets", KEY, PLAIN)))
                .isEqualTo(PLAIN);
    }

    private static void assertRejected(
            ReloadingEncryptionConfig server, byte[] stored, StoreException.Reason reason) {
        assertThatThrownBy(() -> server.open("secrets", KEY, stored))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    /** A lost key makes its values unreadable, while an unhealthy plugin only causes a delay. */
    @Test
    void distinguishesALostKeyFromAnUnhealthyPlugin() throws IOException {
        byte[] stored = server().seal("secrets", KEY, PLAIN);
        kms.health = "starting";
        assertRejected(server(), stored, StoreException.Reason.UNAVAILABLE);
        kms.health = "ok";
        kms.newKey("key-2");
        kms.lose("key-1");
        ReloadingEncryptionConfig server = server();
        assertRejected(server, stored, StoreException.Reason.UNAVAILABLE);
        advanceClock(Duration.ofSeconds(31));
        assertRejected(server, stored, StoreException.Reason.REJECTED);
        assertThatThrownBy(
                        () -> read(KmsPluginPool.forCommand(now::get)).open("secrets", KEY, stored))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        e -> {
                            assertThat(e.reason()).isEqualTo(StoreException.Reason.REJECTED);
                            assertThat(e).hasMessageContaining("vault cannot decrypt it");
                        });
    }

    /** Otherwise an existing Secret would be treated as deleted. */
    @Test
    void toleratesBriefRejectionsByAHealthyPlugin() throws IOException {
        byte[] stored = server().seal("secrets", KEY, PLAIN);
        advanceClock(Duration.ofSeconds(1));
        byte[] another = server().seal("secrets", KEY, PLAIN);
        ReloadingEncryptionConfig server = server();
        kms.throttles = true;
        assertRejected(server, stored, StoreException.Reason.UNAVAILABLE);
        advanceClock(Duration.ofSeconds(5));
        assertRejected(server, stored, StoreException.Reason.UNAVAILABLE);
        kms.throttles = false;
        assertThat(server.open("secrets", KEY, stored)).isEqualTo(PLAIN);
        advanceClock(Duration.ofMinutes(1));
        kms.throttles = true;
        assertRejected(server, another, StoreException.Reason.UNAVAILABLE);
    }

    @Test
    void aPluginMayStartLater() throws IOException {
        byte[] stored = server().seal("secrets", KEY, PLAIN);
        kms.close();
        ReloadingEncryptionConfig server = server();
        var plugins = KmsPluginPool.forServer(now::get);
        servers.add(plugins);
        var impatient = plugins.key("vault", socket, Duration.ofMillis(500));
        assertThat(impatient.failure()).isNotEmpty();
        kms = new FakeKmsPlugin(socket);
        assertThat(server.open("secrets", KEY, stored)).isEqualTo(PLAIN);
        int attempts = 0;
        while (!impatient.failure().isEmpty()) {
            assertThat(attempts++).isLessThan(100);
            advanceClock(Duration.ofSeconds(4));
        }
    }
}
