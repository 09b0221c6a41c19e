package dev.kaptan.gateway.webhook;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Authenticates tokens by sending TokenReviews to a webhook, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#webhook-token-authentication">upstream</a>
 * does. It accepts only tokens for this server's audience. Responses are cached by token hash, so
 * no token stays in memory. Failures are not cached.
 */
public final class WebhookTokenAuthenticator implements TokenAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookTokenAuthenticator.class);

    /** The timeout for a TokenReview, as in upstream. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ReviewClient reviewer;
    private final String version;
    private final String audience;
    private final Duration cacheTtl;
    private final ReservedNames reserved;
    private final WebhookResponseCache<Optional<Identity>> cache;

    WebhookTokenAuthenticator(
            ReviewClient reviewer,
            String version,
            String audience,
            Duration cacheTtl,
            ReservedNames reserved,
            LongSupplier nanoClock) {
        this.reserved = reserved;
        this.reviewer = reviewer;
        this.version = version;
        this.audience = audience;
        this.cacheTtl = cacheTtl;
        this.cache = new WebhookResponseCache<>(nanoClock);
    }

    /**
     * Creates an authenticator that calls the given webhook.
     *
     * @param version the review version: {@code v1} or {@code v1beta1}
     * @param audience this server's audience
     * @param cacheTtl how long a response is cached
     */
    public static WebhookTokenAuthenticator of(
            KubeconfigWebhookClient server,
            String version,
            String audience,
            Duration cacheTtl,
            ReservedNames reserved) {
        return new WebhookTokenAuthenticator(
                new WebhookReviewClient(server),
                version,
                audience,
                cacheTtl,
                reserved,
                System::nanoTime);
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (!audiences.isEmpty() && !audiences.contains(audience)) {
            return null;
        }
        String cacheKey = Sha256.hex(token);
        Optional<Identity> known = cache.get(cacheKey);
        if (known == null) {
            known = Optional.ofNullable(callWebhook(token));
            cache.put(cacheKey, known, cacheTtl);
        }
        return known.orElse(null);
    }

    private @Nullable Identity callWebhook(String token) {
        ObjectNode review = Json.object();
        review.put("apiVersion", "authentication.k8s.io/" + version).put("kind", "TokenReview");
        review.putObject("spec").put("token", token).putArray("audiences").add(audience);
        try {
            return identity(reviewer.review(review, TIMEOUT).path("status"));
        } catch (IOException e) {
            LOG.warn("The token webhook is unavailable: {}", e.toString());
            throw new InvalidTokenException("the token webhook is unavailable");
        }
    }

    /**
     * Returns the identity in a TokenReview status, or null if the token is unknown or is meant for
     * another audience. A status without audiences is accepted.
     */
    private @Nullable Identity identity(JsonNode status) {
        String name = Json.text(status, "user", "username");
        if (!status.path("authenticated").asBoolean(false) || name.isEmpty()) {
            return null;
        }
        List<String> tokenAudiences = strings(status.path("audiences"));
        if (!tokenAudiences.isEmpty() && !tokenAudiences.contains(audience)) {
            return null;
        }
        JsonNode user = status.path("user");
        Map<String, List<String>> extra = new HashMap<>();
        user.path("extra").forEachEntry((key, values) -> extra.put(key, strings(values)));
        return new Identity(
                reserved.check(
                        new User(
                                name, Json.text(user, "uid"), strings(user.path("groups")), extra)),
                List.of(audience));
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }
}
