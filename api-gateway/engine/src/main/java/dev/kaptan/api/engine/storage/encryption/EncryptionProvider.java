package dev.kaptan.api.engine.storage.encryption;

import static dev.kaptan.api.engine.storage.encryption.EncryptionConfigParser.require;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.time.GoDuration;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;

import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * One element of an encryption configuration's {@code providers}.
 *
 * @param keys empty for {@code identity}
 */
record EncryptionProvider(List<EncryptionKey> keys) {

    static final String DERIVING = "aesgcmhkdf";

    private static final String NAME = "[!-9;-~]{1,128}";
    private static final String SOCKET = "unix:///";
    private static final Set<Integer> AES_KEYS = Set.of(16, 24, 32);
    private static final int LONG_KEY = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    EncryptionProvider {
        keys = List.copyOf(keys);
    }

    static EncryptionProvider read(ObjectNode provider, String field, KmsKeyFactory plugins) {
        require(
                provider.size() == 1,
                field
                        + ": more than one provider specified in a single element, should split"
                        + " into different list elements");
        String name = provider.propertyNames().iterator().next();
        return switch (name) {
            case "identity" -> new EncryptionProvider(List.of());
            case "aesgcm", "aescbc", "secretbox", DERIVING ->
                    new EncryptionProvider(keys(provider, name, field + "." + name + ".keys"));
            case "kms" ->
                    new EncryptionProvider(List.of(plugin(provider, field + ".kms.", plugins)));
            default ->
                    throw new IllegalArgumentException(field + ": unknown provider '" + name + "'");
        };
    }

    private static EncryptionKey plugin(ObjectNode provider, String field, KmsKeyFactory plugins) {
        String name = Json.text(provider, "kms", "name");
        String endpoint = Json.text(provider, "kms", "endpoint");
        String timeout = Json.text(provider, "kms", "timeout");
        require(
                Json.text(provider, "kms", "apiVersion").equals("v2"),
                field + "apiVersion: must be v2");
        requireName(name, field + "name");
        require(
                endpoint.startsWith(SOCKET),
                field + "endpoint: must be a socket such as unix:///run/kms.sock");
        Duration maxWait;
        try {
            maxWait = GoDuration.parse(timeout.isEmpty() ? "3s" : timeout);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + "timeout: must be such as 3s", e);
        }
        require(maxWait.isPositive(), field + "timeout: should be a positive value");
        return plugins.key(name, Path.of(endpoint.substring(SOCKET.length() - 1)), maxWait);
    }

    private static void requireName(String name, String field) {
        require(
                name.matches(NAME),
                field + ": a name of ASCII characters without colons and spaces is required");
    }

    private static List<EncryptionKey> keys(ObjectNode provider, String name, String field) {
        List<ObjectNode> listed = Json.objectsAt(provider, name, "keys");
        require(!listed.isEmpty(), field + ": at least one key is required");
        var keys = new ArrayList<EncryptionKey>();
        for (int i = 0; i < listed.size(); i++) {
            keys.add(key(name, listed.get(i), field + "[" + i + "]"));
        }
        return keys;
    }

    private static EncryptionKey key(String provider, ObjectNode key, String field) {
        String name = Json.text(key, "name");
        requireName(name, field + ".name");
        SecretKey secret = secret(Json.text(key, "secret"), provider, field + ".secret");
        String prefix = EncryptionProviderChain.ENCRYPTED_PREFIX + provider + ":v1:" + name + ":";
        return switch (provider) {
            case "aesgcm" -> new AesGcmKey(prefix, secret, RANDOM);
            case "aescbc" -> new AesCbcKey(prefix, secret, RANDOM);
            case "secretbox" -> new SecretboxKey(prefix, secret, RANDOM);
            default -> new AesGcmHkdfKey(prefix, secret, RANDOM);
        };
    }

    static SecretKey secret(String base64, String provider, String field) {
        byte[] secret;
        try {
            secret = Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + ": secrets must be base64 encoded", e);
        }
        Set<Integer> lengths =
                provider.startsWith("aes") && !provider.equals(DERIVING)
                        ? AES_KEYS
                        : Set.of(LONG_KEY);
        require(
                lengths.contains(secret.length),
                field
                        + ": secret is not of the expected length, got "
                        + secret.length
                        + ", expected one of "
                        + lengths.stream().sorted().toList());
        return new SecretKeySpec(secret, "AES");
    }

    /** Combines the providers. Writes use the first key of the first provider. */
    static EncryptionProviderChain chain(List<EncryptionProvider> providers) {
        List<EncryptionKey> keys =
                providers.stream().flatMap(each -> each.keys().stream()).toList();
        List<EncryptionKey> writing = providers.getFirst().keys();
        return new EncryptionProviderChain(
                writing.isEmpty() ? null : writing.getFirst(),
                keys,
                providers.stream().anyMatch(each -> each.keys().isEmpty()));
    }
}
