package dev.kaptan.robustness.traffic;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelComparison;
import dev.kaptan.robustness.model.ModelKeyValue;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Generates one client's random requests from a seed, using revisions and lease IDs from earlier
 * responses. Every written value is unique within a run, so it identifies its write.
 */
final class RequestGenerator {

    private static final int GROUPS = 4;
    private static final int KEYS = 6;
    private static final long MIN_TTL = 3;

    private final SplittableRandom random;
    private final String prefix;
    private final long base;
    private final Map<String, Long> known = new HashMap<>();
    private long newest;
    private long lease;
    private int counter;

    /**
     * Creates a generator.
     *
     * @param prefix the prefix of all values, unique to this client and round
     * @param base the revision at the start of the round; no request reads an older one
     */
    RequestGenerator(SplittableRandom random, String prefix, long base) {
        this.random = random;
        this.prefix = prefix;
        this.base = base;
        this.newest = base;
    }

    ModelRequest next() {
        int dice = random.nextInt(100);
        if (dice < 28) {
            return new ModelRequest.Put(key(), value(), 0, random.nextBoolean());
        } else if (dice < 50) {
            return compareAndPut(key());
        } else if (dice < 58) {
            return severalKeys();
        } else if (dice < 63) {
            return new ModelRequest.Delete(KeySpan.one(key()), random.nextBoolean());
        } else if (dice < 65) {
            return new ModelRequest.Delete(group(), random.nextBoolean());
        } else if (dice < 67) {
            return compareAndDelete(key());
        } else if (dice < 93) {
            return read();
        } else if (dice < 99) {
            return leased();
        }
        return new ModelRequest.Compact(Math.max(base, newest - random.nextInt(200)));
    }

    /** Remembers the revisions in a response, for use in later transaction comparisons. */
    void learn(CallOutcome outcome) {
        if (outcome instanceof CallOutcome.Succeeded(long revision, var modelResponse)) {
            newest = Math.max(newest, revision);
            learn(modelResponse);
        }
    }

    private void learn(ModelResponse modelResponse) {
        switch (modelResponse) {
            case ModelResponse.Range got -> got.items().forEach(this::learn);
            case ModelResponse.Txn txn -> txn.responses().forEach(this::learn);
            default -> {}
        }
    }

    private void learn(ModelKeyValue keyValue) {
        known.put(keyValue.key(), keyValue.modRevision());
    }

    /** Returns a transaction that writes the key if it is unchanged, and otherwise reads it. */
    private ModelRequest compareAndPut(String key) {
        return new ModelRequest.Txn(
                List.of(ModelComparison.modRevision(key, known.getOrDefault(key, 0L))),
                List.of(
                        new ModelRequest.Put(key, value(), 0, random.nextBoolean()),
                        ModelRequest.Get.newest(KeySpan.one(key))),
                List.of(ModelRequest.Get.newest(KeySpan.one(key))));
    }

    private ModelRequest compareAndDelete(String key) {
        return new ModelRequest.Txn(
                List.of(ModelComparison.modRevision(key, known.getOrDefault(key, 0L))),
                List.of(new ModelRequest.Delete(KeySpan.one(key), true)),
                List.of(ModelRequest.Get.newest(KeySpan.one(key))));
    }

    /** Returns a transaction that puts two keys, deletes a third and reads the key prefix. */
    private ModelRequest severalKeys() {
        return new ModelRequest.Txn(
                List.of(),
                List.of(
                        new ModelRequest.Put(key(0), value(), 0, false),
                        new ModelRequest.Put(key(1), value(), 0, true),
                        new ModelRequest.Delete(KeySpan.one(key(2)), true),
                        ModelRequest.Get.newest(KeySpan.prefix("k"))),
                List.of());
    }

    private ModelRequest read() {
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> ModelRequest.Get.newest(KeySpan.one(key()));
            case 3, 4 -> ModelRequest.Get.newest(group());
            case 5 -> ModelRequest.Get.newest(KeySpan.prefix("k"));
            case 6 -> ModelRequest.Get.serializable(KeySpan.prefix("k"));
            case 7 ->
                    new ModelRequest.Get(
                            KeySpan.prefix("k"), 0, 5, false, ModelRequest.ReadProjection.KEYS);
            case 8 -> new ModelRequest.Get(group(), 0, 0, false, ModelRequest.ReadProjection.COUNT);
            default ->
                    ModelRequest.Get.at(
                            KeySpan.prefix("k"), base + random.nextLong(newest - base + 1));
        };
    }

    private ModelRequest leased() {
        if (lease == 0 || random.nextInt(12) == 0) {
            lease = 1 + random.nextLong(Long.MAX_VALUE - 1);
            return new ModelRequest.LeaseGrant(lease, MIN_TTL + random.nextInt(3));
        }
        return switch (random.nextInt(6)) {
            case 0 -> new ModelRequest.LeaseRevoke(lease);
            case 1, 2 -> new ModelRequest.LeaseKeepAlive(lease);
            default -> new ModelRequest.Put(key(), value(), lease, false);
        };
    }

    private KeySpan group() {
        return KeySpan.prefix("k" + random.nextInt(GROUPS) + "/");
    }

    private String key() {
        return key(random.nextInt(GROUPS));
    }

    private String key(int group) {
        return "k" + group + "/" + (char) ('a' + random.nextInt(KEYS));
    }

    private String value() {
        return prefix + counter++;
    }
}
