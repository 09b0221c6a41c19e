package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.json.Json;

import java.util.random.RandomGenerator;

/**
 * Creates the converter of a CRD, with the dependencies that conversion webhooks need.
 *
 * @param random generates the UIDs of reviews
 */
public record CrdConverterFactory(
        WebhookEndpointResolver addresses, WebhookCaller caller, RandomGenerator random) {

    /** Returns the converter for the CRD's conversion strategy. */
    CustomResourceConverter conversion(Crd crd) {
        var conversion = crd.spec().path("conversion");
        return conversion.path("strategy").asString("").equals("Webhook")
                ? new WebhookConverter(
                        Json.at(conversion, "webhook", "clientConfig"), addresses, caller, random)
                : CustomResourceConverter.NONE;
    }
}
