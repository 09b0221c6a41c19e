package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.SharedEncryptionKeys;
import dev.kaptan.standalone.store.members.StoreMembershipClient.Member;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

class EncryptionKeyPublisherTest {

    private static final int NODES = 3;
    private static final String INITIAL = EncryptionConfigEditor.initialConfig(Instant.EPOCH);

    @TempDir Path directory;
    private final KeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());

    @BeforeEach
    void createNodes() throws IOException {
        for (int i = 0; i < NODES; i++) {
            Files.createDirectories(node(i).layout().pki());
            Files.writeString(node(i).layout().pki().resolve("ca.key"), "the CA's key");
            Files.writeString(file(i), INITIAL);
        }
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private SharedEncryptionKeys node(int index) {
        return new SharedEncryptionKeys(
                store, "kaptan", new DataDirectoryLayout(directory.resolve("n" + index)));
    }

    private Path file(int index) {
        return node(index).layout().encryptionConfig();
    }

    /** The first {@code running} nodes receive the keys, one at a time, whenever it polls. */
    private EncryptionKeyPublisher publisher(int running) {
        var members =
                IntStream.range(0, NODES)
                        .mapToObj(i -> new Member(i, "n" + i, "", List.of()))
                        .toList();
        return new EncryptionKeyPublisher(
                node(0),
                () -> {
                    IntStream.range(0, running).forEach(this::receive);
                    return members;
                },
                Duration.ZERO);
    }

    private void receive(int index) {
        try {
            node(index).receive(index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var written = write(index);
        for (int reader = 0; reader < NODES; reader++) {
            assertThat(ReloadingEncryptionConfig.read(file(reader)).open("secrets", "/a", written))
                    .asString(UTF_8)
                    .isEqualTo("password");
        }
    }

    private byte[] write(int index) {
        return ReloadingEncryptionConfig.read(file(index))
                .seal("secrets", "/a", "password".getBytes(UTF_8));
    }

    private String writingKey(int index) {
        return EncryptionConfigEditor.keyNameOf(write(index));
    }

    private static String rotated(String config) {
        return EncryptionConfigEditor.withNewKey(config, Instant.now());
    }

    @Test
    void everyNodeReadsWhatAnyOtherWritesAtEachStepOfARotation() throws Exception {
        var old = writingKey(0);
        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);

        assertThat(writingKey(1))
                .isNotEqualTo(old)
                .isEqualTo(writingKey(0))
                .isEqualTo(writingKey(2));
        assertThat(store.list("/", null, 0, 0).entries())
                .isNotEmpty()
                .noneMatch(entry -> new String(entry.value(), UTF_8).contains("secret:"));
    }

    @Test
    void noNodeWritesWithANewKeyWhileOneIsDown() throws Exception {
        var old = writingKey(0);
        assertThatThrownBy(() -> publisher(2).change(EncryptionKeyPublisherTest::rotated))
                .hasMessageStartingWith("the keys have not reached n2");
        assertThat(writingKey(0)).isEqualTo(writingKey(1)).isEqualTo(old);

        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);
        assertThat(writingKey(2)).isNotEqualTo(old);
    }

    @Test
    void ofTwoConcurrentChangesTheSecondFails() throws Exception {
        var late = publisher(NODES);
        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);
        assertThatThrownBy(() -> late.change(_ -> INITIAL))
                .hasMessageContaining("another kaptan secrets command");
    }

    @Test
    void aLaterEditIsKeptAlsoAfterARestore() throws Exception {
        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);
        var edited = rotated(Files.readString(file(1)));
        Files.writeString(file(1), edited);

        node(1).receive(1);
        new SharedEncryptionKeys(store, "restored", node(1).layout()).receive(7);
        assertThat(file(1)).hasContent(edited);
    }

    @Test
    void theStoredCopyIsUselessWithoutTheKeyOfTheCa() throws Exception {
        node(0).publish(rotated(INITIAL), 0);
        Files.writeString(node(1).layout().pki().resolve("ca.key"), "another key");

        assertThatThrownBy(() -> node(1).receive(1)).hasMessageContaining("another pki/ca.key");
        assertThat(file(1)).hasContent(INITIAL);
    }

    @Test
    void anOlderCopyIsNeverPublishedAndItsNodeRepairsIt() throws Exception {
        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);
        var current = writingKey(1);
        long revision = node(0).revision();
        Files.writeString(file(0), INITIAL);

        assertThatThrownBy(() -> publisher(NODES).change(EncryptionKeyPublisherTest::rotated))
                .hasMessageContaining("lacks the key that the other control plane nodes use");
        assertThat(node(0).revision()).isEqualTo(revision);

        receive(0);
        assertThat(writingKey(0)).isEqualTo(current);
    }

    @Test
    void aRepairRemovesNoKey() throws Exception {
        publisher(NODES).change(EncryptionKeyPublisherTest::rotated);
        for (var provider : List.of("aesgcmhkdf", "aesgcm")) {
            Files.writeString(file(0), rotated(INITIAL).replace("aesgcmhkdf", provider));
            var written = write(0);

            node(0).receive(0);

            assertThat(ReloadingEncryptionConfig.read(file(0)).open("secrets", "/a", written))
                    .asString(UTF_8)
                    .isEqualTo("password");
        }
    }

    /** Before the first publication, no node can know that its file is older. */
    @Test
    void aNodeKeepsTheKeyThatItHasWrittenWith() throws Exception {
        Files.writeString(file(1), rotated(INITIAL));
        var written = write(1);

        node(0).publish(rotated(INITIAL), 0);
        node(1).receive(1);

        assertThat(ReloadingEncryptionConfig.read(file(1)).open("secrets", "/a", written))
                .asString(UTF_8)
                .isEqualTo("password");
    }
}
