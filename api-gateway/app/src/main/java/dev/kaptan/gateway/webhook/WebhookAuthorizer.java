package dev.kaptan.gateway.webhook;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Authorizes requests by sending SubjectAccessReviews to a webhook, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">upstream</a> does.
 * Responses are cached, but failures are not.
 */
public final class WebhookAuthorizer implements Authorizer {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookAuthorizer.class);

    /** The longest request key whose response is cached, as in upstream. Bounds memory. */
    private static final int MAX_CACHE_KEY_LENGTH = 10_000;

    /**
     * The settings of an authorization webhook.
     *
     * @param name used in logs and denials
     * @param version the review version: {@code v1} or {@code v1beta1}
     * @param authorizedTtl how long an allow decision is cached
     * @param unauthorizedTtl how long other decisions are cached
     * @param denyOnFailure whether a failed call denies the request instead of giving no opinion
     * @param conditions CEL expressions over {@code request} that select the requests to send
     */
    public record WebhookSettings(
            String name,
            String version,
            Duration timeout,
            Duration authorizedTtl,
            Duration unauthorizedTtl,
            boolean denyOnFailure,
            List<String> conditions) {
        public WebhookSettings {
            conditions = List.copyOf(conditions);
        }
    }

    private final WebhookSettings settings;
    private final ReviewClient reviewer;
    private final AuthorizerMatchConditions conditions;
    private final WebhookResponseCache<Decision> cache;
    private final AtomicBoolean failing = new AtomicBoolean();

    WebhookAuthorizer(WebhookSettings settings, ReviewClient reviewer, LongSupplier nanoClock) {
        this.settings = settings;
        this.reviewer = reviewer;
        this.conditions =
                AuthorizerMatchConditions.compile(settings.conditions(), "webhook.matchConditions");
        this.cache = new WebhookResponseCache<>(nanoClock);
    }

    /**
     * Creates an authorizer that calls the given webhook.
     *
     * @throws IllegalArgumentException if a match condition is invalid
     */
    public static WebhookAuthorizer of(WebhookSettings settings, KubeconfigWebhookClient server) {
        return new WebhookAuthorizer(settings, new WebhookReviewClient(server), System::nanoTime);
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        ObjectNode spec = SubjectAccessReviews.spec(user, request);
        try {
            if (!conditions.matches(spec)) {
                return new Decision.NoOpinion("");
            }
        } catch (CelException e) {
            return onFailure("a match condition failed: " + e.getMessage());
        }
        String cacheKey = spec.toString();
        Decision known = cache.get(cacheKey);
        return known == null ? callWebhook(spec, cacheKey) : known;
    }

    private Decision callWebhook(ObjectNode spec, String cacheKey) {
        Decision decision;
        try {
            ObjectNode review = SubjectAccessReviews.of(spec, settings.version());
            JsonNode status = reviewer.review(review, settings.timeout()).path("status");
            boolean allowed = status.path("allowed").asBoolean(false);
            boolean denied = status.path("denied").asBoolean(false);
            if (allowed && denied) {
                return onFailure("the response is both allowed and denied");
            }
            decision = decision(allowed, denied, Json.text(status, "reason"));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) { // clients control the request timeout
                throw ApiException.timeout("request did not complete within requested timeout", 0);
            }
            return onFailure(e.toString());
        }
        if (failing.getAndSet(false)) {
            LOG.info("The authorization webhook {} has recovered", settings.name());
        }
        if (cacheKey.length() < MAX_CACHE_KEY_LENGTH) {
            boolean allowed = decision instanceof Decision.Allowed;
            cache.put(
                    cacheKey,
                    decision,
                    allowed ? settings.authorizedTtl() : settings.unauthorizedTtl());
        }
        return decision;
    }

    private static Decision decision(boolean allowed, boolean denied, String reason) {
        if (allowed) {
            return new Decision.Allowed(reason);
        }
        return denied ? new Decision.Denied(reason) : new Decision.NoOpinion(reason);
    }

    /**
     * Applies the failure policy and logs the cause once per outage. Users do not see the cause,
     * which may contain the webhook's address.
     */
    private Decision onFailure(String why) {
        if (!failing.getAndSet(true)) {
            LOG.warn(
                    "The authorization webhook {} is unavailable, {}: {}",
                    settings.name(),
                    settings.denyOnFailure()
                            ? "denying requests"
                            : "deferring to other authorizers",
                    why);
        }
        String reason = "the authorization webhook " + settings.name() + " is unavailable";
        return settings.denyOnFailure()
                ? new Decision.Denied(reason)
                : new Decision.NoOpinion(reason);
    }
}
