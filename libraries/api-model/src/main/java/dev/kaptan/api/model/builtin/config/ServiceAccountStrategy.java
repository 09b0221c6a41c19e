package dev.kaptan.api.model.builtin.config;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for ServiceAccounts, based on upstream's registry/core/serviceaccount. */
public final class ServiceAccountStrategy implements KindStrategy {
    private static final String MOUNTABLE_SECRETS = "kubernetes.io/enforce-mountable-secrets";

    /** A reference to a Secret is only its name. */
    @Override
    public void prepareForCreate(ObjectNode account) {
        Json.objectsAt(account, "secrets").forEach(secret -> secret.retain("name"));
    }

    @Override
    public void prepareForUpdate(ObjectNode account, ObjectNode old) {
        prepareForCreate(account);
    }

    @Override
    public List<String> warnings(ObjectNode account, @Nullable ObjectNode old) {
        Field annotation = Field.of(account).get("metadata", "annotations").key(MOUNTABLE_SECRETS);
        boolean isNew =
                annotation.isSet()
                        && (old == null
                                || !Json.at(old, "metadata", "annotations").has(MOUNTABLE_SECRETS));
        return isNew
                ? List.of(
                        annotation.warning(
                                "deprecated in v1.32+; prefer separate namespaces to isolate access"
                                        + " to mounted secrets"))
                : List.of();
    }
}
