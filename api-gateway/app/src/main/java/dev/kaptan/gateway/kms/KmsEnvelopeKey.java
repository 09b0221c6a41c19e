package dev.kaptan.gateway.kms;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionKey;
import dev.kaptan.api.engine.storage.encryption.LostKeyException;
import dev.kaptan.kms.api.Kms.EncryptResponse;
import dev.kaptan.kms.api.Kms.EncryptedDEKSourceType;
import dev.kaptan.kms.api.Kms.EncryptedObject;
import dev.kaptan.kms.api.Kms.StatusResponse;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;


import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Encrypts with a seed that a plug-in keeps encrypted, as upstream does. The plug-in is asked for
 * its status from time to time, and encrypts a new seed whenever it has a new key. While it is
 * gone, writes go on for three minutes, and everything that was read before can be read.
 */
final class KmsEnvelopeKey implements EncryptionKey {

    private static final Logger LOG = LoggerFactory.getLogger(KmsEnvelopeKey.class);

    private static final Set<String> VERSIONS = Set.of("v2", "v2beta1");
    private static final EncryptedDEKSourceType SEED =
            EncryptedDEKSourceType.HKDF_SHA256_XNONCE_AES_GCM_SEED;

    /** How long a good answer holds, and a bad one; upstream's. */
    private static final Duration WELL = Duration.ofSeconds(20);

    private static final Duration ILL = Duration.ofSeconds(3);

    /** How long a seed encrypts after the last good answer; upstream's. */
    private static final Duration COASTING = Duration.ofMinutes(3);

    private static final int LONGEST_ID = 1024;
    private static final int LARGEST_ANNOTATIONS = 32 * 1024;

    /** Above it all are forgotten; upstream expects a few thousand at most. */
    private static final int MOST_SEEDS = 10_000;

    private final String name;
    private final KmsPluginClient plugin;
    private final SecureRandom random;
    private final LongSupplier nanoClock;
    private final Duration patience;
    private final ReentrantLock asking = new ReentrantLock();
    private final Map<EncryptedObject, DecryptedSeed> opened = new ConcurrentHashMap<>();

    /** Since when the plug-in refuses to decrypt with a key, by the key's id, in nanoseconds. */
    private final Map<String, Long> refusedSince = new ConcurrentHashMap<>();

    private volatile @Nullable CurrentSeed seed;
    private volatile @Nullable HealthStatus answer;

    /**
     * What encrypts now.
     *
     * @param head of all values that it encrypts
     * @param end of its time, in nanoseconds, unless the plug-in is well before
     */
    private record CurrentSeed(KmsDataCipher cipher, EncryptedObject head, long end) {}

    /**
     * What the plug-in said last.
     *
     * @param failure what is wrong; empty for nothing
     */
    private record HealthStatus(String failure, long nanos) {}

    /**
     * What the plug-in made of a value's head.
     *
     * @param cipher null where it refused
     */
    private record DecryptedSeed(@Nullable KmsDataCipher cipher, String refusal, long nanos) {}

    /**
     * @param patience how long a plug-in that is well must refuse a key until it counts as lost
     */
    KmsEnvelopeKey(
            String name,
            KmsPluginClient plugin,
            SecureRandom random,
            LongSupplier nanoClock,
            Duration patience) {
        this.name = name;
        this.patience = patience;
        this.plugin = plugin;
        this.random = random;
        this.nanoClock = nanoClock;
    }

    @Override
    public String prefix() {
        return "k8s:enc:kms:v2:" + name + ":";
    }

    @Override
    public byte[] seal(byte[] plain, byte[] context) throws GeneralSecurityException {
        CurrentSeed now = seed();
        byte[] data = now.cipher().seal(plain, context, random);
        return now.head().toBuilder()
                .setEncryptedData(ByteString.copyFrom(data))
                .build()
                .toByteArray();
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) throws GeneralSecurityException {
        EncryptedObject value = value(stored, from);
        KmsDataCipher cipher = cipher(value.toBuilder().clearEncryptedData().build());
        byte[] data = value.getEncryptedData().toByteArray();
        return value.getEncryptedDEKSourceType() == SEED
                ? cipher.open(data, context)
                : cipher.openDirectly(data, context);
    }

    /** The plug-in has another key since. */
    @Override
    public boolean isStale(byte[] stored, int from) throws GeneralSecurityException {
        EncryptedObject value = value(stored, from);
        return !value.getKeyID().equals(seed().head().getKeyID())
                || value.getEncryptedDEKSourceType() != SEED;
    }

    private static EncryptedObject value(byte[] stored, int from) throws GeneralSecurityException {
        try {
            return EncryptedObject.parser().parseFrom(stored, from, stored.length - from);
        } catch (InvalidProtocolBufferException e) {
            throw new GeneralSecurityException("it is no value of a KMS plug-in", e);
        }
    }

    /**
     * @throws StoreException UNAVAILABLE where the plug-in was gone for too long
     */
    private CurrentSeed seed() {
        CurrentSeed now = seed;
        if (now != null && isUsable(now)) {
            if (!isFresh(answer) && !asking.isLocked()) {
                Thread.ofVirtual().name("kms " + name).start(this::failure);
            }
            return now;
        }
        String failure = failure();
        now = seed;
        if (now == null || !isUsable(now)) {
            throw gone(failure, null);
        }
        return now;
    }

    private boolean isUsable(CurrentSeed any) {
        return nanoClock.getAsLong() - any.end() < 0;
    }

    private boolean isFresh(@Nullable HealthStatus any) {
        return any != null
                && nanoClock.getAsLong() - any.nanos()
                        < (any.failure().isEmpty() ? WELL : ILL).toNanos();
    }

    private StoreException gone(String failure, @Nullable Exception cause) {
        return StoreException.unavailable(
                "the KMS plug-in " + name + " is not healthy: " + failure, cause);
    }

    @Override
    public boolean isPlugin() {
        return true;
    }

    @Override
    public String failure() {
        HealthStatus last = answer;
        return last != null && isFresh(last) ? last.failure() : failure(last);
    }

    @Override
    public boolean wasIll() {
        HealthStatus last = answer;
        return last != null && !last.failure().isEmpty();
    }

    /**
     * One asks, the others wait for the answer.
     *
     * @param old an answer that does not count any more
     */
    private String failure(@Nullable HealthStatus old) {
        asking.lock();
        try {
            HealthStatus last = answer;
            if (last == null || last == old) {
                last = ask();
                answer = last;
            }
            return last.failure();
        } finally {
            asking.unlock();
        }
    }

    private HealthStatus ask() {
        long end = nanoClock.getAsLong() + COASTING.toNanos();
        String failure = "";
        try {
            StatusResponse status = plugin.status();
            requireWell(status);
            CurrentSeed now = seed;
            seed =
                    now != null && now.head().getKeyID().equals(status.getKeyId())
                            ? new CurrentSeed(now.cipher(), now.head(), end)
                            : newSeed(status.getKeyId(), end);
        } catch (StatusRuntimeException | GeneralSecurityException e) {
            // gRPC adds the stack traces of what has failed before
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            LOG.warn("the KMS plug-in {} is not healthy: {}", name, failure);
        }
        return new HealthStatus(failure, nanoClock.getAsLong());
    }

    private static void requireWell(StatusResponse status) throws GeneralSecurityException {
        if (!status.getHealthz().equals("ok")) {
            throw new GeneralSecurityException(
                    "got unexpected healthz status: " + status.getHealthz());
        }
        if (!VERSIONS.contains(status.getVersion())) {
            throw new GeneralSecurityException(
                    "expected KMSv2 API version v2, got " + status.getVersion());
        }
    }

    private CurrentSeed newSeed(String keyId, long end) throws GeneralSecurityException {
        byte[] plain = new byte[KmsDataCipher.SEED];
        random.nextBytes(plain);
        EncryptResponse sealed = plugin.encrypt(plain);
        requireUsable(sealed);
        if (!sealed.getKeyId().equals(keyId)) {
            throw new GeneralSecurityException(
                    "it encrypts with another key than its status names: it changes its key");
        }
        EncryptedObject head =
                EncryptedObject.newBuilder()
                        .setKeyID(keyId)
                        .setEncryptedDEKSource(sealed.getCiphertext())
                        .putAllAnnotations(sealed.getAnnotationsMap())
                        .setEncryptedDEKSourceType(SEED)
                        .build();
        var cipher = KmsDataCipher.of(plain);
        remember(head, new DecryptedSeed(cipher, "", nanoClock.getAsLong()));
        LOG.info("the KMS plug-in {} encrypts with another key from now on", name);
        return new CurrentSeed(cipher, head, end);
    }

    private static void requireUsable(EncryptResponse sealed) throws GeneralSecurityException {
        int annotations = 0;
        for (var each : sealed.getAnnotationsMap().entrySet()) {
            annotations += each.getKey().length() + each.getValue().size();
        }
        if (sealed.getKeyId().isEmpty() || sealed.getKeyId().length() > LONGEST_ID) {
            throw new GeneralSecurityException("its key has no id, or one above 1 kB");
        }
        if (sealed.getCiphertext().isEmpty() || sealed.getCiphertext().size() > LONGEST_ID) {
            throw new GeneralSecurityException("it answers no ciphertext, or one above 1 kB");
        }
        if (annotations > LARGEST_ANNOTATIONS) {
            throw new GeneralSecurityException("its annotations are above 32 kB");
        }
    }

    private void remember(EncryptedObject head, DecryptedSeed result) {
        if (opened.size() >= MOST_SEEDS) {
            opened.clear();
        }
        opened.put(head, result);
    }

    private KmsDataCipher cipher(EncryptedObject head) throws GeneralSecurityException {
        DecryptedSeed known = opened.get(head);
        if (known == null
                || known.cipher() == null
                        && nanoClock.getAsLong() - known.nanos() > WELL.toNanos()) {
            known = decrypted(head);
            remember(head, known);
        }
        if (known.cipher() == null) {
            throw new LostKeyException(known.refusal());
        }
        return known.cipher();
    }

    /**
     * Tells a key that is lost from a plug-in that is ill, or has too much to do: the one costs its
     * values, the other a wait. While it is known to be ill it is not asked.
     */
    private DecryptedSeed decrypted(EncryptedObject head) {
        HealthStatus last = answer;
        if (last != null && isFresh(last) && !last.failure().isEmpty()) {
            throw gone(last.failure(), null);
        }
        try {
            var cipher = KmsDataCipher.of(plugin.decrypt(head));
            refusedSince.remove(head.getKeyID());
            return new DecryptedSeed(cipher, "", nanoClock.getAsLong());
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            String failure = failure(last);
            if (!failure.isEmpty()) {
                throw gone(failure, e);
            }
            long now = nanoClock.getAsLong();
            String refusal = "the KMS plug-in " + name + " does not open it: " + e.getMessage();
            if (now - refusedSince.computeIfAbsent(head.getKeyID(), _ -> now)
                    < patience.toNanos()) {
                throw StoreException.unavailable(refusal, e);
            }
            return new DecryptedSeed(null, refusal, now);
        }
    }
}
