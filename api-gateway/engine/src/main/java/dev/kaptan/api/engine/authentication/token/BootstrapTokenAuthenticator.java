package dev.kaptan.api.engine.authentication.token;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.bootstrap.BootstrapToken;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Verifies <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/">bootstrap
 * tokens</a> against their Secrets in {@code kube-system}.
 */
public final class BootstrapTokenAuthenticator implements TokenAuthenticator {

    private static final Pattern EXTRA_GROUP =
            Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");

    private final ServedResource secrets;
    private final Clock clock;

    public BootstrapTokenAuthenticator(ServedResources resources, Clock clock) {
        this.secrets = resources.require("", "v1", "secrets");
        this.clock = clock;
    }

    @Override
    public @Nullable Identity authenticate(String text, List<String> audiences) {
        BootstrapToken token = BootstrapToken.parse(text);
        if (token == null) {
            return null;
        }
        String key = secrets.key("kube-system", BootstrapToken.SECRET_PREFIX + token.id());
        StoredObject stored = secrets.readCachedIf(key, known -> rejection(known, token).isEmpty());
        ObjectNode secret = stored == null ? Json.object() : stored.object();
        String rejection = rejection(secret, token);
        if (!rejection.isEmpty()) {
            throw new InvalidTokenException(rejection);
        }
        var groups = new TreeSet<>(List.of(BootstrapToken.GROUP));
        groups.addAll(extraGroups(secret));
        var user = new User("system:bootstrap:" + token.id(), "", List.copyOf(groups), Map.of());
        return new Identity(user, audiences);
    }

    /** Returns why the Secret does not authenticate the token, or an empty string if it does. */
    private String rejection(ObjectNode secret, BootstrapToken token) {
        if (!containsToken(secret, token)) {
            return "unknown bootstrap token";
        }
        String named = "bootstrap token " + token.id();
        if (hasExpired(secret)) {
            return named + " has expired";
        }
        if (!data(secret, "usage-bootstrap-authentication").equals("true")) {
            return named + " is not for authentication";
        }
        return extraGroups(secret).stream()
                .filter(group -> !EXTRA_GROUP.matcher(group).matches())
                .findFirst()
                .map(group -> named + " has the invalid group '" + group + "'")
                .orElse("");
    }

    private static boolean containsToken(ObjectNode secret, BootstrapToken token) {
        return !MetadataFields.isDeleting(secret)
                && Json.text(secret, "type").equals(BootstrapToken.SECRET_TYPE)
                && token.matches(data(secret, "token-secret"))
                && data(secret, "token-id").equals(token.id());
    }

    /** An unparsable expiration counts as expired. */
    private boolean hasExpired(ObjectNode secret) {
        String expiration = data(secret, "expiration");
        if (expiration.isEmpty()) {
            return false;
        }
        try {
            Instant end = OffsetDateTime.parse(expiration).toInstant();
            return !end.isAfter(clock.instant());
        } catch (DateTimeParseException malformed) {
            return true;
        }
    }

    private static List<String> extraGroups(ObjectNode secret) {
        String extra = data(secret, "auth-extra-groups");
        return extra.isEmpty() ? List.of() : List.of(extra.split(",", -1));
    }

    private static String data(ObjectNode secret, String key) {
        try {
            return new String(
                    Base64.getMimeDecoder().decode(Json.text(secret, "data", key)),
                    StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }
}
