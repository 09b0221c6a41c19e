package dev.kaptan.api.engine.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests reloading a configuration that names an unavailable KMS plugin. */
class KmsPluginReloadTest {

    private static final String KEY = "/registry/secrets/default/a";
    private static final byte[] PLAIN = "{}".getBytes(UTF_8);

    /** Does not encrypt, but marks which plugin wrote a value. */
    private static final class FakePlugin implements EncryptionKey {

        private final String name;
        private volatile String failure = "";

        FakePlugin(String name) {
            this.name = name;
        }

        @Override
        public String prefix() {
            return "k8s:enc:kms:v2:" + name + ":";
        }

        @Override
        public byte[] seal(byte[] plain, byte[] context) {
            return plain;
        }

        @Override
        public byte[] open(byte[] stored, int from, byte[] context) {
            return Arrays.copyOfRange(stored, from, stored.length);
        }

        @Override
        public boolean isPlugin() {
            return true;
        }

        @Override
        public String failure() {
            return failure;
        }
    }

    private @TempDir Path directory;
    private Path file;
    private ReloadingEncryptionConfig values;
    private final Map<String, FakePlugin> plugins = new ConcurrentHashMap<>();
    private final AtomicInteger rejected = new AtomicInteger();

    @BeforeEach
    void startWithTheFirst() throws IOException {
        file = directory.resolve("encryption.yaml");
        name("first");
        values =
                ReloadingEncryptionConfig.read(
                        file,
                        (name, socket, timeout) -> plugin(name),
                        usable -> rejected.addAndGet(usable ? 0 : 1));
    }

    private FakePlugin plugin(String name) {
        return plugins.computeIfAbsent(name, FakePlugin::new);
    }

    private void name(String plugin) throws IOException {
        Files.writeString(
                file,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers:
                  - kms: {apiVersion: v2, name: %s, endpoint: "unix:///run/kms.sock"}
                """
                        .formatted(plugin));
    }

    private String writer() {
        return EncryptionConfigEditor.keyNameOf(values.seal("secrets", KEY, PLAIN));
    }

    @Test
    void keepsThePreviousConfigUntilTheNewPluginResponds() throws Exception {
        plugin("second").failure = "no such socket";
        name("second");
        Polling.await("the reload")
                .until(() -> {
                    assertThat(writer()).isEqualTo("kms/first");
                    return rejected.get() > 0;
                });
        assertThat(writer()).isEqualTo("kms/first");
        plugin("second").failure = "";
        Polling.await("the reload").until(() -> writer().equals("kms/second"));
        assertThat(rejected).as("complaints about the same").hasValue(1);
    }

    @Test
    void aValueThatNeedsTheNewPluginIsRead() throws Exception {
        plugin("second").failure = "it is slow";
        name("second");
        byte[] stored = "k8s:enc:kms:v2:second:{}".getBytes(UTF_8);
        assertThat(values.open("secrets", KEY, stored)).isEqualTo(PLAIN);
        assertThat(writer()).isEqualTo("kms/second");
    }
}
