package dev.kaptan.api.engine.authentication.token;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;

/**
 * Records in a label on which day the token of a Secret was last used (KEP-2799), so that
 * administrators can find unused ones.
 */
public final class LegacyTokenTracker {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyTokenTracker.class);

    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";

    private final ServedResource secrets;
    private final Clock clock;

    LegacyTokenTracker(ServedResource secrets, Clock clock) {
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Returns the ConfigMap that tells since when the cluster tracks these tokens. */
    public static ObjectNode configMap(Clock clock) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata")
                .put("name", "kube-apiserver-legacy-service-account-token-tracking")
                .put("namespace", "kube-system");
        map.putObject("data").put("since", today(clock));
        return map;
    }

    /**
     * Records a use, with at most one write a day.
     *
     * @throws InvalidTokenException if a label of the Secret marks the token as invalid
     */
    void onUse(String namespace, String name) {
        String key = secrets.key(namespace, name);
        JsonNode labels = secrets.labels(key);
        String today = today(clock);
        if (!Json.text(labels, LAST_USED).equals(today)) {
            record(key, today);
        }
        if (!Json.text(labels, INVALID_SINCE).isEmpty()) {
            throw new InvalidTokenException(
                    "the token in secret %s/%s has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '%s' label from the secret to temporarily allow use of this token"
                            .formatted(namespace, name, INVALID_SINCE));
        }
    }

    /** After a conflict or a failure, the next use tries again. */
    private void record(String key, String today) {
        try {
            StoredObject stored = secrets.read(key);
            if (stored != null
                    && !Json.text(stored.object(), "metadata", "labels", LAST_USED).equals(today)) {
                Json.ensureObject(stored.object(), "metadata", "labels").put(LAST_USED, today);
                secrets.write(key, stored.object(), stored.revision());
            }
        } catch (StoreException unavailable) {
            LOG.debug("The use of {} is not recorded: {}", key, unavailable.getMessage());
        }
    }

    private static String today(Clock clock) {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString();
    }
}
