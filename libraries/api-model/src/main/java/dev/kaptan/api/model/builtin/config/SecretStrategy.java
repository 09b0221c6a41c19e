package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.schema.EmbeddedJson;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.x509.KeyPairCheck;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The strategy for Secrets, based on upstream's registry/core/secret. */
public final class SecretStrategy implements KindStrategy {

    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";

    /** Merges {@code stringData} into {@code data}. {@code stringData} itself is never stored. */
    @Override
    public void applyDefaults(ObjectNode secret) {
        if (!(secret.get("stringData") instanceof ObjectNode texts)) {
            return;
        }
        for (Map.Entry<String, JsonNode> text : texts.properties()) {
            byte[] bytes = text.getValue().asString("").getBytes(StandardCharsets.UTF_8);
            Json.ensureObject(secret, "data")
                    .put(text.getKey(), Base64.getEncoder().encodeToString(bytes));
        }
        secret.remove("stringData");
    }

    @Override
    public void validateCreate(Field secret) {
        Field data = secret.get("data");
        if (ConfigDataValidation.validateKeys(data, true) > ConfigDataValidation.MAX_BYTES) {
            data.tooLong(ConfigDataValidation.MAX_BYTES);
        }
        switch (secret.get("type").text()) {
            case "kubernetes.io/service-account-token" ->
                    secret.get("metadata", "annotations").key(ACCOUNT_NAME).require();
            case "kubernetes.io/dockercfg" -> validateDockerConfig(data.key(".dockercfg"));
            case "kubernetes.io/dockerconfigjson" ->
                    validateDockerConfig(data.key(".dockerconfigjson"));
            case "kubernetes.io/basic-auth" -> {
                if (!data.has("username") && !data.has("password")) {
                    data.key("username").required("");
                    data.key("password").required("");
                }
            }
            case "kubernetes.io/ssh-auth" -> data.key("ssh-privatekey").require();
            case "kubernetes.io/tls" -> {
                requireKey(data.key("tls.crt"));
                requireKey(data.key("tls.key"));
            }
            default -> {}
        }
    }

    private static void requireKey(Field entry) {
        entry.requiredIf(!entry.isSet(), "");
    }

    private static void validateDockerConfig(Field config) {
        requireKey(config);
        if (config.isSet()) {
            EmbeddedJson.parse(
                    Base64.getDecoder().decode(config.text()),
                    JsonNodeType.OBJECT,
                    "map[string]interface {}",
                    error -> config.invalid("<secret contents redacted>", error));
        }
    }

    @Override
    public void validateUpdate(Field secret, Field old) {
        secret.get("type").requireUnchanged(old.get("type"));
        ConfigDataValidation.validateImmutable(secret, old, List.of("data"));
        validateCreate(secret);
    }

    /** Warns of a TLS Secret whose values are not a certificate and its key. */
    @Override
    public List<String> warnings(ObjectNode secret, @Nullable ObjectNode old) {
        if (!Json.text(secret, "type").equals("kubernetes.io/tls")) {
            return List.of();
        }
        String problem = KeyPairCheck.problem(pem(secret, "tls.crt"), pem(secret, "tls.key"));
        return problem == null ? List.of() : List.of(problem);
    }

    private static String pem(ObjectNode secret, String key) {
        return new String(
                Base64.getMimeDecoder().decode(Json.text(secret, "data", key)),
                StandardCharsets.US_ASCII);
    }
}
