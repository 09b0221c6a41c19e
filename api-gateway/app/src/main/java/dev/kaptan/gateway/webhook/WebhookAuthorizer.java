package dev.kaptan.gateway.webhook;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.value.CelException;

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
 * Asks a webhook with SubjectAccessReviews what users may do, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">upstream</a> does.
 * Answers are remembered, failures are not.
 */
public final class WebhookAuthorizer implements Authorizer {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookAuthorizer.class);

    /** Upstream's: longer questions could fill the memory. */
    private static final int LONGEST_REMEMBERED = 10_000;

    /**
     * How a webhook is asked.
     *
     * @param name for the log and for refusals
     * @param version of the reviews: {@code v1} or {@code v1beta1}
     * @param authorized how long a permission holds
     * @param unauthorized how long everything else holds
     * @param denies whether a webhook that cannot be asked denies; else it has no opinion
     * @param conditions expressions over {@code request} that choose what it is asked
     */
    public record WebhookSettings(
            String name,
            String version,
            Duration timeout,
            Duration authorized,
            Duration unauthorized,
            boolean denies,
            List<String> conditions) {
        public WebhookSettings {
            conditions = List.copyOf(conditions);
        }
    }

    private final WebhookSettings settings;
    private final ReviewClient reviewer;
    private final AuthorizerMatchConditions conditions;
    private final WebhookResponseCache<Decision> answers;
    private final AtomicBoolean silent = new AtomicBoolean();

    WebhookAuthorizer(WebhookSettings settings, ReviewClient reviewer, LongSupplier nanoClock) {
        this.settings = settings;
        this.reviewer = reviewer;
        this.conditions =
                AuthorizerMatchConditions.compile(settings.conditions(), "webhook.matchConditions");
        this.answers = new WebhookResponseCache<>(nanoClock);
    }

    /**
     * @throws IllegalArgumentException naming the condition that cannot be used
     */
    public static WebhookAuthorizer of(WebhookSettings settings, KubeconfigWebhookClient server) {
        return new WebhookAuthorizer(settings, new WebhookReviewClient(server), System::nanoTime);
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        ObjectNode spec = SubjectAccessReviews.spec(user, request);
        try {
            if (!conditions.hold(spec)) {
                return new Decision.NoOpinion("");
            }
        } catch (CelException e) {
            return failure("a condition of it fails: " + e.getMessage());
        }
        String question = spec.toString();
        Decision known = answers.get(question);
        return known == null ? ask(spec, question) : known;
    }

    private Decision ask(ObjectNode spec, String question) {
        Decision decision;
        try {
            ObjectNode review = SubjectAccessReviews.of(spec, settings.version());
            JsonNode status = reviewer.review(review, settings.timeout()).path("status");
            boolean allowed = status.path("allowed").asBoolean(false);
            boolean denied = status.path("denied").asBoolean(false);
            if (allowed && denied) {
                return failure("it both allows and denies");
            }
            decision = decision(allowed, denied, Json.text(status, "reason"));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) { // clients choose the time of a request
                throw ApiException.timeout("request did not complete within requested timeout", 0);
            }
            return failure(e.toString());
        }
        if (silent.getAndSet(false)) {
            LOG.info("the authorization webhook {} answers again", settings.name());
        }
        if (question.length() < LONGEST_REMEMBERED) {
            boolean allowed = decision instanceof Decision.Allowed;
            answers.put(
                    question, decision, allowed ? settings.authorized() : settings.unauthorized());
        }
        return decision;
    }

    private static Decision decision(boolean allowed, boolean denied, String reason) {
        if (allowed) {
            return new Decision.Allowed(reason);
        }
        return denied ? new Decision.Denied(reason) : new Decision.NoOpinion(reason);
    }

    /** Users hear nothing of the webhook's address; the log has it, once until it answers again. */
    private Decision failure(String why) {
        if (!silent.getAndSet(true)) {
            LOG.warn(
                    "the authorization webhook {} cannot be asked, and {}: {}",
                    settings.name(),
                    settings.denies() ? "so denies" : "others decide",
                    why);
        }
        String reason = "the authorization webhook " + settings.name() + " cannot be asked";
        return settings.denies() ? new Decision.Denied(reason) : new Decision.NoOpinion(reason);
    }
}
