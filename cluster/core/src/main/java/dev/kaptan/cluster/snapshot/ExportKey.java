package dev.kaptan.cluster.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.encryption.StoredValueCipher;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Sha256;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Derives the key of an export's Secrets, or of a backup's keys, from a passphrase, with
 * PBKDF2-HMAC-SHA256 (RFC 8018).
 *
 * @param check the SHA-256 of the key, which tells a wrong passphrase from a damaged Secret
 */
public record ExportKey(String salt, int iterations, String check) {
    /** The environment variable with the passphrase. */
    public static final String VARIABLE = "KAPTAN_PASSPHRASE";

    /** As OWASP recommends. */
    private static final int ITERATIONS = 600_000;

    private static final int MAX_ITERATIONS = 10_000_000;
    private static final int SALT_BYTES = 16;
    private static final int KEY_BITS = 256;

    /** Bounds the work that a hostile file can ask for. */
    public ExportKey {
        if (salt.isEmpty() || iterations < 1 || iterations > MAX_ITERATIONS) {
            throw new UserException("the parameters of its passphrase are invalid");
        }
    }

    /** A new key, with the cipher that {@link #unlock} would derive again. */
    public record Created(ExportKey key, StoredValueCipher cipher) {}

    /** Returns a key with a new salt. */
    public static Created create(String passphrase) {
        var random = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(random);
        var salt = HexFormat.of().formatHex(random);
        var key = derive(passphrase, salt, ITERATIONS);
        return new Created(new ExportKey(salt, ITERATIONS, Sha256.hex(key)), cipher(key));
    }

    /**
     * Returns the cipher of the Secrets.
     *
     * @throws UserException if the passphrase is wrong
     */
    public StoredValueCipher unlock(String passphrase) {
        var key = derive(passphrase, salt, iterations);
        if (!Sha256.hex(key).equals(check)) {
            throw new UserException("the passphrase is wrong");
        }
        return cipher(key);
    }

    private static StoredValueCipher cipher(byte[] key) {
        return StoredValueCipher.ofKey("export", key);
    }

    /** Parses the output of {@link #toJson}. */
    public static ExportKey of(JsonNode json) {
        return new ExportKey(
                Json.text(json, "salt"),
                json.path("iterations").asInt(0),
                Json.text(json, "check"));
    }

    /** Returns its form in a file. */
    public ObjectNode toJson() {
        return Json.object().put("salt", salt).put("iterations", iterations).put("check", check);
    }

    private static byte[] derive(String passphrase, String salt, int iterations) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(
                            new PBEKeySpec(
                                    passphrase.toCharArray(),
                                    salt.getBytes(UTF_8),
                                    iterations,
                                    KEY_BITS))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
