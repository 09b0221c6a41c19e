package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.api.engine.storage.encryption.StorageReencryptor;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Verifies that Secrets are encrypted in the store and readable for clients. */
class EncryptedObjectsTest {

    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String KEY = "/registry/secrets/default/";

    private @TempDir Path directory;
    private Path file;
    private final KeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());

    @BeforeEach
    void createKeys() throws IOException {
        file = directory.resolve("encryption.yaml");
        Files.writeString(file, EncryptionConfigEditor.initialConfig(Instant.now()));
    }

    private TestServer server() {
        return new TestServer(store, ReloadingEncryptionConfig.read(file));
    }

    private static String secret(String name, String value) {
        return """
        {"metadata":{"name":"%s"},"stringData":{"password":"%s"}}\
        """
                .formatted(name, value);
    }

    private String stored(String name) {
        return new String(store.get(KEY + name).value(), ISO_8859_1);
    }

    private static String password(ObjectNode secret) {
        return Json.text(secret, "data", "password");
    }

    @Test
    void secretsAreEncryptedInTheStoreAndPlainForClients() {
        try (var server = server()) {
            server.post(SECRETS, secret("login", "s3cret"));
            assertThat(stored("login"))
                    .startsWith("k8s:enc:aesgcmhkdf:v1:")
                    .doesNotContain("login", "password", "czNjcmV0");
            assertThat(password(server.get(SECRETS + "/login"))).isEqualTo("czNjcmV0");
            assertThat(Json.objectsAt(server.get(SECRETS), "items"))
                    .singleElement()
                    .satisfies(listed -> assertThat(password(listed)).isEqualTo("czNjcmV0"));
        }
    }

    @Test
    void otherKindsAreStoredAsBefore() {
        try (var server = server()) {
            server.post(
                    "/api/v1/namespaces/default/configmaps",
                    """
                    {"metadata":{"name":"settings"},"data":{"a":"b"}}\
                    """);
            assertThat(store.get("/registry/configmaps/default/settings").value())
                    .asString(ISO_8859_1)
                    .startsWith("{");
        }
    }

    /** Each encryption yields different bytes, so the server must compare the objects. */
    @Test
    void skipsAWriteThatChangesNothing() {
        try (var server = server()) {
            ObjectNode created = server.post(SECRETS, secret("login", "s3cret"));
            String before = stored("login");
            assertThat(server.put(SECRETS + "/login", created)).isEqualTo(created);
            assertThat(stored("login")).isEqualTo(before);
        }
    }

    @Test
    void anEmptyPatchEncryptsASecretThatWasStoredInPlainText() {
        store.put(
                KEY + "old",
                "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"old\",\"namespace\":\"default\"},\"type\":\"Opaque\"}"
                        .getBytes(ISO_8859_1),
                0);
        try (var server = server()) {
            server.merge(SECRETS + "/old", "{}");

            assertThat(stored("old")).startsWith("k8s:enc:");
        }
    }

    @Test
    void twoServersWithTheSameKeysShareSecretsAndNoneOverwritesTheOther() {
        try (var one = server();
                var other = server()) {
            ObjectNode created = one.post(SECRETS, secret("login", "first"));
            ObjectNode changed = created.deepCopy();
            Json.ensureObject(changed, "data").put("password", "c2Vjb25k");
            other.put(SECRETS + "/login", changed);
            assertThat(password(one.get(SECRETS + "/login"))).isEqualTo("c2Vjb25k");
            Json.ensureObject(created, "data").put("password", "dGhpcmQ=");
            assertThat(one.failure(call("PUT", SECRETS + "/login", created.toString())).reason())
                    .isEqualTo("Conflict");
        }
    }

    @Test
    void plainSecretsOfAnOlderClusterAreReadAndEncryptedByTheFirstPass() {
        try (var old = new TestServer(store, ValueTransformer.PLAIN);
                var server = server()) {
            old.post(SECRETS, secret("login", "s3cret"));
            assertThat(stored("login")).startsWith("{");
            assertThat(password(server.get(SECRETS + "/login"))).isEqualTo("czNjcmV0");

            var pass = new StorageReencryptor(store, ReloadingEncryptionConfig.read(file));
            assertThat(pass.countUnencrypted()).isEqualTo(1);
            assertThat(pass.run().rewritten()).isEqualTo(1);
            assertThat(pass.countUnencrypted()).isZero();
            assertThat(stored("login")).startsWith("k8s:enc:");
            assertThat(password(server.get(SECRETS + "/login"))).isEqualTo("czNjcmV0");
            assertThat(pass.run().rewritten()).isZero();
        }
    }

    @Test
    void rotatesAKeyWhileServersRun() throws IOException {
        try (var one = server();
                var other = server()) {
            one.post(SECRETS, secret("login", "s3cret"));
            String before = EncryptionConfigEditor.keyNameOf(store.get(KEY + "login").value());
            Files.writeString(
                    file, EncryptionConfigEditor.withNewKey(Files.readString(file), Instant.now()));
            new StorageReencryptor(store, ReloadingEncryptionConfig.read(file)).run();

            String after = EncryptionConfigEditor.keyNameOf(store.get(KEY + "login").value());
            assertThat(after).isNotEqualTo(before);
            assertThat(EncryptionConfigEditor.keyNamesIn(Files.readString(file)))
                    .containsExactlyInAnyOrder(before, after);
            Files.writeString(
                    file,
                    EncryptionConfigEditor.withoutUnusedKeys(
                            Files.readString(file), Set.of(after)));
            assertThat(EncryptionConfigEditor.keyNamesIn(Files.readString(file)))
                    .containsExactly(after);
            assertThat(password(one.get(SECRETS + "/login"))).isEqualTo("czNjcmV0");
            assertThat(password(other.get(SECRETS + "/login"))).isEqualTo("czNjcmV0");
            other.post(SECRETS, secret("later", "s3cret"));
            assertThat(EncryptionConfigEditor.keyNameOf(store.get(KEY + "later").value()))
                    .isEqualTo(after);
        }
    }

    /** Stores Secrets, and replaces their key. Returns the file that had it. */
    private String loseKeyOf(String... names) throws IOException {
        try (var server = server()) {
            for (var name : names) {
                server.post(SECRETS, secret(name, "s3cret"));
            }
        }
        String lost = Files.readString(file);
        Files.writeString(file, EncryptionConfigEditor.initialConfig(Instant.now()));
        return lost;
    }

    @Test
    void aSecretWithALostKeyFailsOnlyTheRequestsThatNameIt() throws IOException {
        loseKeyOf("lost");
        String lost = EncryptionConfigEditor.keyNameOf(store.get(KEY + "lost").value());
        String reason = KEY + "lost cannot be decrypted: no key " + lost + " is configured";
        try (var server = server()) {
            server.post(SECRETS, secret("found", "s3cret"));

            assertThat(server.failure(call("GET", SECRETS + "/lost", "")).status().message())
                    .isEqualTo(reason);
            assertThat(
                            server.failure(
                                            call(
                                                    "GET",
                                                    SECRETS + "?fieldSelector=metadata.name=lost",
                                                    ""))
                                    .status()
                                    .message())
                    .isEqualTo(reason);
            assertThat(names(server)).containsExactly("found");
            assertThat(warnings(server, "/api/v1/secrets"))
                    .containsExactly("the list omits unreadable Secrets (1): " + reason);
            assertThat(warnings(server, "/api/v1/namespaces/kube-system/secrets")).isEmpty();
            assertThat(
                            new StorageReencryptor(store, ReloadingEncryptionConfig.read(file))
                                    .run()
                                    .unreadable())
                    .containsExactly(reason);
        }
    }

    @Test
    void aSecretWithALostKeyCanBeDeletedAndCreatedAgain() throws IOException {
        loseKeyOf("lost", "other");
        try (var server = server()) {
            server.delete(SECRETS + "/lost?dryRun=All");
            server.delete(
                    SECRETS
                            + "/lost?dryRun=All&ignoreStoreReadErrorWithClusterBreakingPotential=true");
            server.delete(SECRETS + "?labelSelector=a=b");
            assertThat(
                            server.failure(
                                            call(
                                                    "DELETE",
                                                    SECRETS + "/lost",
                                                    "{\"preconditions\":{\"uid\":\"1\"}}"))
                                    .reason())
                    .isEqualTo("Conflict");
            assertThat(store.get(KEY + "lost")).isNotNull();

            server.delete(SECRETS + "/lost?propagationPolicy=Foreground");
            server.post(SECRETS, secret("lost", "new"));
            assertThat(names(server)).containsExactly("lost");

            server.delete(SECRETS);
            assertThat(store.get(KEY + "other")).isNull();
            assertThat(warnings(server, SECRETS)).isEmpty();
        }
    }

    @Test
    void aSecretReturnsWithItsKey() throws IOException {
        String keys = loseKeyOf("lost");
        try (var server = server()) {
            assertThat(names(server)).isEmpty();

            Files.writeString(file, keys);

            Polling.await("the Secret").until(() -> names(server).equals(List.of("lost")));
        }
    }

    /** Controllers and kubelets would take such an object for deleted. */
    @Test
    void aListOfAnotherKindOmitsNothing() {
        store.put(
                "/registry/configmaps/default/lost",
                "k8s:enc:aesgcm:v1:lost:0".getBytes(ISO_8859_1),
                0);
        try (var server = server()) {
            assertThat(server.failure(call("GET", "/api/v1/configmaps", "")).status().message())
                    .contains("lost cannot be decrypted");
        }
    }

    /** A KMS plugin may start after the server or be briefly unavailable. */
    @Test
    void aTemporarilyUnreadableSecretIsNotTreatedAsDeleted() {
        var missing = new AtomicInteger(3);
        ValueTransformer keys = ReloadingEncryptionConfig.read(file);
        var late =
                new ValueTransformer() {
                    @Override
                    public byte[] seal(String resource, String key, byte[] plain) {
                        return keys.seal(resource, key, plain);
                    }

                    @Override
                    public byte[] open(String resource, String key, byte[] stored) {
                        if (resource.equals("secrets") && missing.getAndDecrement() > 0) {
                            throw StoreException.unavailable("the plug-in is gone", null);
                        }
                        return keys.open(resource, key, stored);
                    }
                };
        try (var other = server()) {
            other.post(SECRETS, secret("first", "s3cret"));
            try (var server = new TestServer(store, late)) {
                assertThat(names(server)).containsExactly("first");
                missing.set(3);
                other.post(SECRETS, secret("second", "s3cret"));
                assertThat(names(server)).containsExactly("first", "second");
            }
        }
    }

    private static List<String> warnings(TestServer server, String path) {
        return ((ApiResponse.Document) server.send(call("GET", path, ""))).warnings();
    }

    private static List<String> names(TestServer server) {
        return Json.objectsAt(server.get(SECRETS), "items").stream()
                .map(item -> Json.text(item, "metadata", "name"))
                .toList();
    }

    @Test
    void rejectsAValueThatWasMovedToAnotherKey() {
        var values = ReloadingEncryptionConfig.read(file);
        byte[] sealed = values.seal("secrets", KEY + "a", "{}".getBytes(ISO_8859_1));
        assertThat(values.open("secrets", KEY + "a", sealed)).asString(ISO_8859_1).isEqualTo("{}");
        assertThatThrownBy(() -> values.open("secrets", KEY + "b", sealed))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(KEY + "b cannot be decrypted: it was changed");
    }
}
