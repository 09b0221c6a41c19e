package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.helpers.UserException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses upstream's <a
 * href="https://kubernetes.io/docs/reference/config-api/apiserver-config.v1/">EncryptionConfiguration</a>.
 * Error messages name the invalid field and never contain key material.
 */
final class EncryptionConfigParser {

    static final String API_VERSION = "apiserver.config.k8s.io/v1";
    static final String KIND = "EncryptionConfiguration";

    private final Map<String, List<EncryptionProvider>> providers = new LinkedHashMap<>();

    private final KmsKeyFactory plugins;

    private EncryptionConfigParser(KmsKeyFactory plugins) {
        this.plugins = plugins;
    }

    /**
     * Parses a configuration file.
     *
     * @throws UserException if it is invalid; the message names the field
     */
    static EncryptionRules parse(byte[] yaml, KmsKeyFactory plugins) {
        return read(Yaml.parseObject(yaml), plugins);
    }

    static EncryptionRules read(ObjectNode file, KmsKeyFactory plugins) {
        require(
                API_VERSION.equals(Json.text(file, "apiVersion"))
                        && KIND.equals(Json.text(file, "kind")),
                "it must have apiVersion: " + API_VERSION + " and kind: " + KIND);
        var reader = new EncryptionConfigParser(plugins);
        List<ObjectNode> entries = Json.objectsAt(file, "resources");
        require(!entries.isEmpty(), "resources: at least one resource is required");
        for (int i = 0; i < entries.size(); i++) {
            reader.add(entries.get(i), "resources[" + i + "]");
        }
        var rules = new LinkedHashMap<String, EncryptionProviderChain>();
        reader.providers.forEach(
                (resource, all) -> rules.put(resource, EncryptionProvider.chain(all)));
        return new EncryptionRules(rules);
    }

    private void add(ObjectNode entry, String field) {
        List<EncryptionProvider> own = providers(entry, field + ".providers");
        JsonNode resources = entry.path("resources");
        require(!resources.isEmpty(), field + ".resources: at least one resource is required");
        for (JsonNode resource : resources) {
            String name = resource.asString("");
            requireResource(name, field + ".resources");
            providers.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(own);
        }
    }

    private List<EncryptionProvider> providers(ObjectNode entry, String field) {
        List<ObjectNode> listed = Json.objectsAt(entry, "providers");
        require(!listed.isEmpty(), field + ": at least one provider is required");
        var read = new ArrayList<EncryptionProvider>();
        for (int i = 0; i < listed.size(); i++) {
            read.add(EncryptionProvider.read(listed.get(i), field + "[" + i + "]", plugins));
        }
        return read;
    }

    private void requireResource(String name, String field) {
        require(
                !name.isEmpty() && name.equals(name.toLowerCase(Locale.ROOT)),
                field + ": resource name should not contain capital letters: '" + name + "'");
        require(
                !name.equals("*"),
                field
                        + ": use '*.' to encrypt all the resources from core API group or *.* to"
                        + " encrypt all resources");
        for (String earlier : List.of(EncryptionRules.groupOf(name), EncryptionRules.EVERYTHING)) {
            require(
                    earlier.equals(name) || !providers.containsKey(earlier),
                    field
                            + ": resource '"
                            + name
                            + "' is masked by earlier rule '"
                            + earlier
                            + "': name it before that");
        }
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new UserException(message);
        }
    }
}
