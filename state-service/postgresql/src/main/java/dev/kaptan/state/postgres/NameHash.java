package dev.kaptan.state.postgres;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Hashes a name to a 64-bit ID. */
final class NameHash {

    private NameHash() {}

    static long of(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
    }
}
