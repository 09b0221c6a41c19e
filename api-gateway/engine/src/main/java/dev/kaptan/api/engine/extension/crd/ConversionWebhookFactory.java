package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.extension.webhook.WebhookCaller;
import dev.kaptan.api.engine.extension.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.json.Json;

import java.util.random.RandomGenerator;

/**
 * What conversions by webhook need.
 *
 * @param random for the uids of reviews
 */
public record ConversionWebhookFactory(WebhookEndpointResolver addresses, WebhookCaller caller, RandomGenerator random) {

    /** How a definition converts its objects. */
    CustomResourceConverter conversion(Crd definition) {
        var conversion = definition.spec().path("conversion");
        return conversion.path("strategy").asString("").equals("Webhook")
                ? new WebhookConverter(
                        Json.at(conversion, "webhook", "clientConfig"), addresses, caller, random)
                : CustomResourceConverter.NONE;
    }
}
