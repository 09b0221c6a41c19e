package dev.kaptan.standalone;

import dev.kaptan.api.engine.encryption.EncryptionKeys;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.Operation;
import dev.kaptan.state.mvcc.Sort;
import dev.kaptan.state.mvcc.View;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** With which keys the objects of a store are encrypted, for the one who keeps its backup. */
final class KeysOfBackup {

    private static final KeyRange OBJECTS =
            new KeyRange(bytes("/registry/"), bytes("/registry0")); // '0' follows '/'

    private KeysOfBackup() {}

    static Set<String> of(View store) {
        var all =
                new Operation.Range(
                        OBJECTS, 0, 0, Sort.NONE, false, false, new Operation.Bounds(0, 0, 0, 0));
        return store.range(all).entries().stream()
                .map(entry -> EncryptionKeys.of(entry.value()))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
