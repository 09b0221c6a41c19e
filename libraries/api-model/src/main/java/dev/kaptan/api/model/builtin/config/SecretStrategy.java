package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
    public List<Cause> validateCreate(ObjectNode secret) {
        var errors = new FieldErrors();
        long size = 0;
        for (Map.Entry<String, JsonNode> entry : secret.path("data").properties()) {
            String key = entry.getKey();
            errors.invalid("data[" + key + "]", key, NameValidation.configKey(key));
            size += ConfigDataValidation.decodedLength(entry.getValue().asString(""));
        }
        if (size > ConfigDataValidation.MAX_BYTES) {
            errors.tooLong("data", ConfigDataValidation.MAX_BYTES);
        }
        validateType(secret, errors);
        return errors.causes();
    }

    private static void validateType(ObjectNode secret, FieldErrors errors) {
        switch (secret.path("type").asString("")) {
            case "kubernetes.io/service-account-token" ->
                    validateServiceAccountToken(secret, errors);
            case "kubernetes.io/dockercfg" -> validateDockerConfig(secret, ".dockercfg", errors);
            case "kubernetes.io/dockerconfigjson" ->
                    validateDockerConfig(secret, ".dockerconfigjson", errors);
            case "kubernetes.io/basic-auth" -> {
                JsonNode data = secret.path("data");
                if (!data.has("username") && !data.has("password")) {
                    errors.required("data[username]");
                    errors.required("data[password]");
                }
            }
            case "kubernetes.io/ssh-auth" ->
                    new Field(secret, "", errors).get("data").key("ssh-privatekey").require();
            case "kubernetes.io/tls" -> {
                requireKey(secret, "tls.crt", errors);
                requireKey(secret, "tls.key", errors);
            }
            default -> {}
        }
    }

    private static void requireKey(ObjectNode secret, String key, FieldErrors errors) {
        if (!secret.path("data").has(key)) {
            errors.required("data[" + key + "]");
        }
    }

    private static void validateServiceAccountToken(ObjectNode secret, FieldErrors errors) {
        if (Json.text(secret, "metadata", "annotations", ACCOUNT_NAME).isEmpty()) {
            errors.required("metadata.annotations[" + ACCOUNT_NAME + "]");
        }
    }

    private static void validateDockerConfig(ObjectNode secret, String key, FieldErrors errors) {
        requireKey(secret, key, errors);
        JsonNode value = secret.path("data").path(key);
        if (value.isString() && !isJson(value.asString())) {
            errors.invalid(
                    "data[" + key + "]", "<secret contents redacted>", "invalid character in JSON");
        }
    }

    private static boolean isJson(String base64) {
        try {
            return Json.parse(Base64.getDecoder().decode(base64)).isObject();
        } catch (RuntimeException e) {
            return false;
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode secret, ObjectNode old) {
        var errors = new FieldErrors();
        String type = secret.path("type").asString("");
        if (!type.equals(old.path("type").asString(""))) {
            errors.immutable("type", type);
        }
        ConfigDataValidation.validateImmutable(secret, old, List.of("data"), errors);
        errors.addAll(validateCreate(secret));
        return errors.causes();
    }

    /** Warns of a TLS Secret whose values are not PEM. */
    @Override
    public List<String> warnings(ObjectNode secret, @Nullable ObjectNode old) {
        if (!Json.text(secret, "type").equals("kubernetes.io/tls")) {
            return List.of();
        }
        return Stream.of("tls.crt", "tls.key")
                .filter(key ->
                        !new String(
                                        Base64.getMimeDecoder()
                                                .decode(Json.text(secret, "data", key)),
                                        StandardCharsets.US_ASCII)
                                .contains("-----BEGIN "))
                .limit(1)
                .map(key ->
                        "tls: failed to find any PEM data in "
                                + (key.equals("tls.crt") ? "certificate" : "key")
                                + " input")
                .toList();
    }
}
