package dev.kaptan.gateway.kms;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionKey;
import dev.kaptan.api.engine.storage.encryption.LostKeyException;
import dev.kaptan.kms.api.Kms.EncryptResponse;
import dev.kaptan.kms.api.Kms.EncryptedDEKSourceType;
import dev.kaptan.kms.api.Kms.EncryptedObject;
import dev.kaptan.kms.api.Kms.StatusResponse;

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
 * Encrypts values with keys derived from a seed, which a KMS plugin encrypts (upstream's KMS v2
 * envelope encryption). The plugin's status is checked periodically, and a new seed is generated
 * whenever the plugin's key changes. If the plugin is down, writes continue for three minutes, and
 * previously read values stay readable.
 */
final class KmsEnvelopeKey implements EncryptionKey {

    private static final Logger LOG = LoggerFactory.getLogger(KmsEnvelopeKey.class);

    private static final Set<String> VERSIONS = Set.of("v2", "v2beta1");
    private static final EncryptedDEKSourceType SEED =
            EncryptedDEKSourceType.HKDF_SHA256_XNONCE_AES_GCM_SEED;

    /** How long the plugin's status is cached, depending on its health, as in upstream. */
    private static final Duration HEALTHY_TTL = Duration.ofSeconds(20);

    private static final Duration UNHEALTHY_TTL = Duration.ofSeconds(3);

    /** How long a seed stays usable after the last healthy status, as in upstream. */
    private static final Duration SEED_VALIDITY = Duration.ofMinutes(3);

    private static final int MAX_ID_LENGTH = 1024;
    private static final int MAX_ANNOTATION_BYTES = 32 * 1024;

    /** The seed cache is cleared above this size. Upstream expects a few thousand at most. */
    private static final int MAX_CACHED_SEEDS = 10_000;

    private final String name;
    private final KmsPluginClient plugin;
    private final SecureRandom random;
    private final LongSupplier nanoClock;
    private final Duration lostKeyTimeout;
    private final ReentrantLock statusLock = new ReentrantLock();
    private final Map<EncryptedObject, DecryptedSeed> seedCache = new ConcurrentHashMap<>();

    /** When the plugin first refused to decrypt with each key ID, in nanoseconds. */
    private final Map<String, Long> rejectedSince = new ConcurrentHashMap<>();

    private volatile @Nullable CurrentSeed seed;
    private volatile @Nullable HealthStatus lastStatus;

    /**
     * The seed currently used for encryption.
     *
     * @param head the header of all values encrypted with this seed
     * @param end the expiry time in nanoseconds, which each healthy plugin status extends
     */
    private record CurrentSeed(KmsDataCipher cipher, EncryptedObject head, long end) {}

    /**
     * The plugin's last reported health.
     *
     * @param failure the error, or empty if it is healthy
     */
    private record HealthStatus(String failure, long nanos) {}

    /**
     * The result of decrypting the seed in a value's header.
     *
     * @param cipher null if the plugin refused
     */
    private record DecryptedSeed(@Nullable KmsDataCipher cipher, String rejection, long nanos) {}

    /**
     * Creates a key that is backed by a KMS plugin.
     *
     * @param lostKeyTimeout how long a healthy plugin must reject a key before the key counts as
     *     lost
     */
    KmsEnvelopeKey(
            String name,
            KmsPluginClient plugin,
            SecureRandom random,
            LongSupplier nanoClock,
            Duration lostKeyTimeout) {
        this.name = name;
        this.lostKeyTimeout = lostKeyTimeout;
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
                : cipher.openLegacy(data, context);
    }

    /** Returns whether a value was written with an older plugin key or an older format. */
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
            throw new GeneralSecurityException("the value is not in the KMS format", e);
        }
    }

    /**
     * Returns the seed for encrypting new values.
     *
     * @throws StoreException UNAVAILABLE if the plugin has been down for too long
     */
    private CurrentSeed seed() {
        CurrentSeed now = seed;
        if (now != null && isUsable(now)) {
            if (!isFresh(lastStatus) && !statusLock.isLocked()) {
                Thread.ofVirtual().name("kms " + name).start(this::failure);
            }
            return now;
        }
        String failure = failure();
        now = seed;
        if (now == null || !isUsable(now)) {
            throw unavailable(failure, null);
        }
        return now;
    }

    private boolean isUsable(CurrentSeed any) {
        return nanoClock.getAsLong() - any.end() < 0;
    }

    private boolean isFresh(@Nullable HealthStatus any) {
        return any != null
                && nanoClock.getAsLong() - any.nanos()
                        < (any.failure().isEmpty() ? HEALTHY_TTL : UNHEALTHY_TTL).toNanos();
    }

    private StoreException unavailable(String failure, @Nullable Exception cause) {
        return StoreException.unavailable(
                "the KMS plugin " + name + " is not healthy: " + failure, cause);
    }

    @Override
    public boolean isPlugin() {
        return true;
    }

    @Override
    public String failure() {
        HealthStatus last = lastStatus;
        return last != null && isFresh(last) ? last.failure() : failure(last);
    }

    @Override
    public boolean wasUnhealthy() {
        HealthStatus last = lastStatus;
        return last != null && !last.failure().isEmpty();
    }

    /**
     * Refreshes the plugin's status, unless another thread just did, and returns its error or an
     * empty string.
     *
     * @param old the expired status
     */
    private String failure(@Nullable HealthStatus old) {
        statusLock.lock();
        try {
            HealthStatus last = lastStatus;
            if (last == null || last == old) {
                last = checkStatus();
                lastStatus = last;
            }
            return last.failure();
        } finally {
            statusLock.unlock();
        }
    }

    private HealthStatus checkStatus() {
        long end = nanoClock.getAsLong() + SEED_VALIDITY.toNanos();
        String failure = "";
        try {
            StatusResponse status = plugin.status();
            requireHealthy(status);
            CurrentSeed now = seed;
            seed =
                    now != null && now.head().getKeyID().equals(status.getKeyId())
                            ? new CurrentSeed(now.cipher(), now.head(), end)
                            : newSeed(status.getKeyId(), end);
        } catch (StatusRuntimeException | GeneralSecurityException e) {
            // Keeps only the first line, because gRPC appends stack traces.
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            LOG.warn("The KMS plugin {} is not healthy: {}", name, failure);
        }
        return new HealthStatus(failure, nanoClock.getAsLong());
    }

    private static void requireHealthy(StatusResponse status) throws GeneralSecurityException {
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
                    "it encrypted with a different key than its status reports: key rotation is in"
                            + " progress");
        }
        EncryptedObject head =
                EncryptedObject.newBuilder()
                        .setKeyID(keyId)
                        .setEncryptedDEKSource(sealed.getCiphertext())
                        .putAllAnnotations(sealed.getAnnotationsMap())
                        .setEncryptedDEKSourceType(SEED)
                        .build();
        var cipher = KmsDataCipher.of(plain);
        cache(head, new DecryptedSeed(cipher, "", nanoClock.getAsLong()));
        LOG.info("The KMS plugin {} now encrypts with a new key", name);
        return new CurrentSeed(cipher, head, end);
    }

    private static void requireUsable(EncryptResponse sealed) throws GeneralSecurityException {
        int annotations = 0;
        for (var each : sealed.getAnnotationsMap().entrySet()) {
            annotations += each.getKey().length() + each.getValue().size();
        }
        if (sealed.getKeyId().isEmpty() || sealed.getKeyId().length() > MAX_ID_LENGTH) {
            throw new GeneralSecurityException("its key ID is empty or larger than 1 kB");
        }
        if (sealed.getCiphertext().isEmpty() || sealed.getCiphertext().size() > MAX_ID_LENGTH) {
            throw new GeneralSecurityException("its ciphertext is empty or larger than 1 kB");
        }
        if (annotations > MAX_ANNOTATION_BYTES) {
            throw new GeneralSecurityException("its annotations are larger than 32 kB");
        }
    }

    private void cache(EncryptedObject head, DecryptedSeed result) {
        if (seedCache.size() >= MAX_CACHED_SEEDS) {
            seedCache.clear();
        }
        seedCache.put(head, result);
    }

    private KmsDataCipher cipher(EncryptedObject head) throws GeneralSecurityException {
        DecryptedSeed known = seedCache.get(head);
        if (known == null
                || known.cipher() == null
                        && nanoClock.getAsLong() - known.nanos() > HEALTHY_TTL.toNanos()) {
            known = decrypted(head);
            cache(head, known);
        }
        if (known.cipher() == null) {
            throw new LostKeyException(known.rejection());
        }
        return known.cipher();
    }

    /**
     * Decrypts a value's seed with the plugin. Fails as unavailable while the plugin is unhealthy,
     * and reports the key as lost once a healthy plugin has rejected it for {@code lostKeyTimeout}.
     */
    private DecryptedSeed decrypted(EncryptedObject head) {
        HealthStatus last = lastStatus;
        if (last != null && isFresh(last) && !last.failure().isEmpty()) {
            throw unavailable(last.failure(), null);
        }
        try {
            var cipher = KmsDataCipher.of(plugin.decrypt(head));
            rejectedSince.remove(head.getKeyID());
            return new DecryptedSeed(cipher, "", nanoClock.getAsLong());
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            String failure = failure(last);
            if (!failure.isEmpty()) {
                throw unavailable(failure, e);
            }
            long now = nanoClock.getAsLong();
            String rejection = "the KMS plugin " + name + " cannot decrypt it: " + e.getMessage();
            if (now - rejectedSince.computeIfAbsent(head.getKeyID(), _ -> now)
                    < lostKeyTimeout.toNanos()) {
                throw StoreException.unavailable(rejection, e);
            }
            return new DecryptedSeed(null, rejection, now);
        }
    }
}
