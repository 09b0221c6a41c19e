package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ReviewVersionsValidation;
import dev.kaptan.api.model.validation.WebhookClientConfigValidation;

/** Validates a CRD's {@code spec.conversion}. */
final class CrdConversionValidation {

    private CrdConversionValidation() {}

    static void validate(Field conversion) {
        if (!conversion.isObject()) {
            return;
        }
        CrdGroupAndScopeValidation.requireOneOf(conversion.get("strategy"), "None", "Webhook");
        Field client =
                conversion
                        .get("webhook", "clientConfig")
                        .reportedAt(conversion.get("webhookClientConfig"));
        Field reviews =
                conversion
                        .get("webhook", "conversionReviewVersions")
                        .reportedAt(conversion.get("conversionReviewVersions"));
        if (!conversion.get("strategy").is("Webhook")) {
            String superfluous = "should not be set when strategy is not set to Webhook";
            client.forbidIfSet(superfluous);
            reviews.forbiddenIf(!reviews.isEmpty(), superfluous);
            return;
        }
        if (client.isSet()) {
            WebhookClientConfigValidation.validate(client);
        } else {
            client.required("required when strategy is set to Webhook");
        }
        ReviewVersionsValidation.validate(reviews, "");
    }
}
