package dev.kaptan.api.engine.storage.object;

import java.util.UUID;
import java.util.random.RandomGenerator;

/** Generates random UUIDs (RFC 9562, version 4) from a given random source. */
public final class UidGenerator {

    private UidGenerator() {}

    public static String next(RandomGenerator random) {
        long high = (random.nextLong() & ~0xF000L) | 0x4000L;
        long low = (random.nextLong() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L;
        return new UUID(high, low).toString();
    }
}
