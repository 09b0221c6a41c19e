package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import static java.nio.charset.StandardCharsets.UTF_8;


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

/** Makes and changes the text of an encryption file. Pure but for the keys, which are random. */
public final class EncryptionConfigEditor {

    private static final String PLUGIN = "kms";
    private static final SecureRandom RANDOM = new SecureRandom();

    private EncryptionConfigEditor() {}

    /** The file of a new cluster: Secrets are encrypted, plain ones of before are read. */
    public static String first(Instant now) {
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
     * Whether only plug-ins write, which get new keys by their own means.
     *
     * @throws IllegalArgumentException where the file is wrong
     */
    public static boolean areElsewhere(String yaml) {
        ObjectNode file = tree(yaml);
        EncryptionConfigParser.read(file, KmsPluginConnector.UNREACHABLE);
        return providers(file).noneMatch(ProviderKeys::writes)
                && Json.objectsAt(file, "resources").stream()
                        .anyMatch(entry -> entry.path("providers").path(0).has(PLUGIN));
    }

    /**
     * The file with a new key of its own in front of each provider that writes; the keys of before
     * stay, so that what they encrypted can be read.
     *
     * @throws IllegalArgumentException where the file is wrong or encrypts nothing
     */
    public static String withNewKey(String yaml, Instant now) {
        ObjectNode file = tree(yaml);
        EncryptionConfigParser.read(file, KmsPluginConnector.UNREACHABLE);
        List<ProviderKeys> writing = providers(file).filter(ProviderKeys::writes).toList();
        EncryptionConfigParser.require(!writing.isEmpty(), "no provider that writes has keys");
        writing.forEach(provider -> provider.keys().insert(0, key(now)));
        return text(file);
    }

    /**
     * The file without the keys that nothing needs; the first of each provider stays.
     *
     * @param used names as {@link #of} tells them
     */
    public static String without(String yaml, Set<String> used) {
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
     * The file with keys of another one behind its own, so that what they encrypted can be read.
     *
     * @param needed names as {@link #of} tells them
     */
    public static String withKeysOf(String yaml, String other, Set<String> needed) {
        ObjectNode file = tree(yaml);
        List<ProviderKeys> own = providers(file).toList();
        providers(tree(other))
                .forEach(source ->
                        own.stream()
                                .filter(each -> each.provider().equals(source.provider()))
                                .forEach(each -> each.take(source, needed)));
        return text(file);
    }

    /** Provider and name of the key that a stored value needs, null for a plain one. */
    public static @Nullable String of(byte[] stored) {
        return EncryptionProviderChain.isEncrypted(stored) ? EncryptionProviderChain.keyName(stored) : null;
    }

    /** Provider and name of every key in a file; all those of a plug-in count as one. */
    public static Set<String> in(String yaml) {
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

    /**
     * @param writes whether it stands first among its resources' providers
     */
    private record ProviderKeys(String provider, ArrayNode keys, boolean writes) {
        String name(int index) {
            return provider + "/" + Json.text(keys.get(index), "name");
        }

        /** Two keys may have the same name. */
        void take(ProviderKeys source, Set<String> needed) {
            for (int i = 0; i < source.keys.size(); i++) {
                var key = source.keys.get(i);
                if (needed.contains(source.name(i)) && keys.valueStream().noneMatch(key::equals)) {
                    keys.add(key);
                }
            }
        }
    }

    /** Those that have keys. */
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

    /** The name tells its day and never comes twice. */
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
