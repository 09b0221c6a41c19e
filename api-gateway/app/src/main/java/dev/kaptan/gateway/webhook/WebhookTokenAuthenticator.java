package dev.kaptan.gateway.webhook;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.json.Json;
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
 * Asks a webhook with TokenReviews whose a token is, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#webhook-token-authentication">upstream</a>
 * does. It lets in tokens for this server alone. Answers are remembered by a hash, so that no token
 * stays in memory, and failures are not.
 */
public final class WebhookTokenAuthenticator implements TokenAuthenticator {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookTokenAuthenticator.class);

    /** Upstream's. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ReviewClient reviewer;
    private final String version;
    private final String audience;
    private final Duration remembered;
    private final WebhookResponseCache<Optional<Identity>> answers;

    /**
     * @param version of the reviews: {@code v1} or {@code v1beta1}
     * @param audience of this server
     * @param remembered how long an answer holds
     */
    WebhookTokenAuthenticator(
            ReviewClient reviewer,
            String version,
            String audience,
            Duration remembered,
            LongSupplier nanoClock) {
        this.reviewer = reviewer;
        this.version = version;
        this.audience = audience;
        this.remembered = remembered;
        this.answers = new WebhookResponseCache<>(nanoClock);
    }

    /**
     * @param version of the reviews: {@code v1} or {@code v1beta1}
     * @param audience of this server
     * @param remembered how long an answer holds
     */
    public static WebhookTokenAuthenticator of(
            KubeconfigWebhookClient server, String version, String audience, Duration remembered) {
        return new WebhookTokenAuthenticator(
                new WebhookReviewClient(server), version, audience, remembered, System::nanoTime);
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (!audiences.isEmpty() && !audiences.contains(audience)) {
            return null;
        }
        String question = Sha256.hex(token);
        Optional<Identity> known = answers.get(question);
        if (known == null) {
            known = Optional.ofNullable(ask(token));
            answers.put(question, known, remembered);
        }
        return known.orElse(null);
    }

    private @Nullable Identity ask(String token) {
        ObjectNode review = Json.object();
        review.put("apiVersion", "authentication.k8s.io/" + version).put("kind", "TokenReview");
        review.putObject("spec").put("token", token).putArray("audiences").add(audience);
        try {
            return identity(reviewer.review(review, TIMEOUT).path("status"));
        } catch (IOException e) {
            LOG.warn("the webhook for tokens cannot be asked: {}", e.toString());
            throw new InvalidTokenException("the webhook for tokens cannot be asked");
        }
    }

    /**
     * Null for tokens that the webhook does not know, or that are meant for others. A webhook that
     * knows nothing of audiences names none.
     */
    private @Nullable Identity identity(JsonNode status) {
        String name = Json.text(status, "user", "username");
        if (!status.path("authenticated").asBoolean(false) || name.isEmpty()) {
            return null;
        }
        List<String> meant = texts(status.path("audiences"));
        if (!meant.isEmpty() && !meant.contains(audience)) {
            return null;
        }
        JsonNode user = status.path("user");
        Map<String, List<String>> extra = new HashMap<>();
        user.path("extra").forEachEntry((key, values) -> extra.put(key, texts(values)));
        return new Identity(
                new User(name, Json.text(user, "uid"), texts(user.path("groups")), extra),
                List.of(audience));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }
}
