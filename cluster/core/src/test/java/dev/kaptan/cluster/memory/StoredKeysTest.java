package dev.kaptan.cluster.memory;

import static dev.kaptan.api.engine.storage.encryption.SecretKeyRing.SECRETS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.SecretKeyRing;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CancellationException;

class StoredKeysTest {
    private static final String OLD_KEY = "A".repeat(43);
    private static final String NEW_KEY = "Q".repeat(43);
    private static final List<String> KEYS =
            List.of("/registry/secrets/default/a", "/registry/secrets/default/b");

    @AutoClose
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());

    private KeyValueStore killedAfter(int writes) {
        return new ForwardingKeyValueStore(store) {
            private int left = writes;

            @Override
            public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
                var outcome = super.put(key, value, expectedModRevision);
                if (--left == 0) {
                    throw new CancellationException();
                }
                return outcome;
            }
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theNextStartCompletesAMigrationAndARotationThatWereKilled(int writes) {
        KEYS.forEach(key -> store.put(key, key.getBytes(UTF_8), 0));
        var signing = new StoredKeys(store, new SecretKeyRing(List.of(), false)).named("signing");

        for (var keys : List.of(List.of(OLD_KEY), List.of(NEW_KEY, OLD_KEY))) {
            var ring = new SecretKeyRing(keys, true);
            assertThatThrownBy(new StoredKeys(killedAfter(writes), ring)::reencrypt)
                    .isInstanceOf(CancellationException.class);
            new StoredKeys(store, ring).reencrypt();

            var first = new SecretKeyRing(keys.subList(0, 1), true);
            assertThat(store.list("/", null, 0, 0).entries())
                    .hasSize(3)
                    .noneMatch(entry -> first.isStale(SECRETS, entry.key(), entry.value()));
            assertThat(KEYS)
                    .allSatisfy(key ->
                            assertThat(first.open(SECRETS, key, store.get(key).value()))
                                    .isEqualTo(key.getBytes(UTF_8)));
            assertThat(new StoredKeys(store, first).named("signing").getPrivate())
                    .isEqualTo(signing.getPrivate());
        }
    }
}
