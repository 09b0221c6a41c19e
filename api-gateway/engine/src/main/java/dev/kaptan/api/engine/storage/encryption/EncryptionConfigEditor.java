package dev.kaptan.api.engine.storage.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates and edits the text of an encryption configuration file. Deterministic except for the
 * random keys.
 */
public final class EncryptionConfigEditor {

    private static final String PLUGIN = "kms";
    private static final SecureRandom RANDOM = new SecureRandom();

    private EncryptionConfigEditor() {}

    /**
     * Returns a new cluster's configuration, which encrypts Secrets but can read unencrypted ones.
     */
    public static String initialConfig(Instant now) {
        ObjectNode file = Json.object();
        file.put("apiVersion", EncryptionConfigParser.API_VERSION);
        file.put("kind", EncryptionConfigParser.KIND);
        ObjectNode secrets = file.putArray("resources").addObject();
        secrets.putArray("resources").add("secrets");
        ArrayNode providers = secrets.putArray("providers");
        providers.addObject().putObject(EncryptionProvider.DERIVING).putArray("keys").add(key(now));
        providers.addObject().putObject("identity");
        return text(file);
    }

    /**
     * Returns whether only KMS plugins, which rotate their own keys, encrypt new writes.
     *
     * @throws IllegalArgumentException if the file is invalid
     */
    public static boolean usesOnlyKms(String yaml) {
        ObjectNode file = tree(yaml);
        EncryptionConfigParser.read(file, KmsKeyFactory.UNREACHABLE);
        return providers(file).noneMatch(ProviderKeys::writes)
                && Json.objectsAt(file, "resources").stream()
                        .anyMatch(entry -> entry.path("providers").path(0).has(PLUGIN));
    }

    /**
     * Returns the file with a new first key in each provider that encrypts writes. The old keys
     * remain, so that existing values stay readable.
     *
     * @throws IllegalArgumentException if the file is invalid or encrypts nothing
     */
    public static String withNewKey(String yaml, Instant now) {
        ObjectNode file = tree(yaml);
        EncryptionConfigParser.read(file, KmsKeyFactory.UNREACHABLE);
        List<ProviderKeys> writing = providers(file).filter(ProviderKeys::writes).toList();
        EncryptionConfigParser.require(!writing.isEmpty(), "no provider that writes has keys");
        writing.forEach(provider -> provider.keys().insert(0, key(now)));
        return text(file);
    }

    /**
     * Returns the file without unused keys, always keeping each provider's first key.
     *
     * @param used key names as returned by {@link #keyNameOf}
     */
    public static String withoutUnusedKeys(String yaml, Set<String> used) {
        ObjectNode file = tree(yaml);
        providers(file)
                .forEach(provider -> {
                    for (int i = provider.keys().size() - 1; i > 0; i--) {
                        if (!used.contains(provider.name(i))) {
                            provider.keys().remove(i);
                        }
                    }
                });
        return text(file);
    }

    /**
     * Returns the configuration with the needed keys from {@code other} appended, so that values
     * encrypted with them are readable.
     *
     * @param needed key names as returned by {@link #keyNameOf}
     */
    public static String withKeysOf(String yaml, String other, Set<String> needed) {
        ObjectNode file = tree(yaml);
        List<ProviderKeys> own = providers(file).toList();
        providers(tree(other))
                .forEach(source ->
                        own.stream()
                                .filter(each -> each.provider().equals(source.provider()))
                                .forEach(each -> each.addKeysFrom(source, needed)));
        return text(file);
    }

    /** Returns {@code provider/name} of the key that encrypted a value, or null for plaintext. */
    public static @Nullable String keyNameOf(byte[] stored) {
        return EncryptionProviderChain.isEncrypted(stored)
                ? EncryptionProviderChain.keyName(stored)
                : null;
    }

    /** Returns the provider and name of every key in a file. A KMS plugin counts as one key. */
    public static Set<String> keyNamesIn(String yaml) {
        ObjectNode file = tree(yaml);
        var names =
                providers(file)
                        .flatMap(provider ->
                                IntStream.range(0, provider.keys().size()).mapToObj(provider::name))
                        .collect(Collectors.toCollection(TreeSet::new));
        for (ObjectNode entry : Json.objectsAt(file, "resources")) {
            for (ObjectNode provider : Json.objectsAt(entry, "providers")) {
                if (provider.has(PLUGIN)) {
                    names.add(PLUGIN + "/" + Json.text(provider, PLUGIN, "name"));
                }
            }
        }
        return names;
    }

    /** Returns the names of the keys that encrypt new writes, except those of KMS plugins. */
    public static Set<String> writingKeyNamesIn(String yaml) {
        return providers(tree(yaml))
                .filter(provider -> provider.writes() && !provider.keys().isEmpty())
                .map(provider -> provider.name(0))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The keys of one provider.
     *
     * @param writes whether the provider is listed first and therefore encrypts writes
     */
    private record ProviderKeys(String provider, ArrayNode keys, boolean writes) {
        String name(int index) {
            return provider + "/" + Json.text(keys.get(index), "name");
        }

        /**
         * Copies the needed keys that this provider lacks. Compares the secrets too, because
         * different keys may have the same name.
         */
        void addKeysFrom(ProviderKeys source, Set<String> needed) {
            for (int i = 0; i < source.keys.size(); i++) {
                var key = source.keys.get(i);
                if (needed.contains(source.name(i)) && keys.valueStream().noneMatch(key::equals)) {
                    keys.add(key);
                }
            }
        }
    }

    /** Returns the providers that have keys. */
    private static Stream<ProviderKeys> providers(ObjectNode file) {
        var found = new ArrayList<ProviderKeys>();
        for (ObjectNode entry : Json.objectsAt(file, "resources")) {
            boolean first = true;
            for (ObjectNode provider : Json.objectsAt(entry, "providers")) {
                for (var named : provider.properties()) {
                    if (named.getValue().path("keys") instanceof ArrayNode keys) {
                        found.add(new ProviderKeys(named.getKey(), keys, first));
                    }
                }
                first = false;
            }
        }
        return found.stream();
    }

    private static ObjectNode tree(String yaml) {
        return Yaml.parseObject(yaml.getBytes(UTF_8));
    }

    private static String text(ObjectNode file) {
        return new String(Yaml.bytes(file), UTF_8);
    }

    /** Generates a key with a unique name that contains its creation date. */
    private static ObjectNode key(Instant now) {
        byte[] secret = new byte[AesGcmHkdfKey.KEY];
        RANDOM.nextBytes(secret);
        byte[] suffix = new byte[4];
        RANDOM.nextBytes(suffix);
        ObjectNode key = Json.object();
        key.put("name", now.toString().substring(0, 10) + "-" + HexFormat.of().formatHex(suffix));
        key.put("secret", Base64.getEncoder().encodeToString(secret));
        return key;
    }
}
