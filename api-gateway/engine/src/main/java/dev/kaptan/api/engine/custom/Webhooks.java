package dev.kaptan.api.engine.custom;

import dev.kaptan.api.engine.webhook.WebhookAddresses;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.model.json.Json;

import java.util.random.RandomGenerator;

/**
 * What conversions by webhook need.
 *
 * @param random for the uids of reviews
 */
public record Webhooks(WebhookAddresses addresses, WebhookCaller caller, RandomGenerator random) {

    /** How a definition converts its objects. */
    Conversion conversion(Definition definition) {
        var conversion = definition.spec().path("conversion");
        return conversion.path("strategy").asString("").equals("Webhook")
                ? new WebhookConversion(
                        Json.at(conversion, "webhook", "clientConfig"), addresses, caller, random)
                : Conversion.NONE;
    }
}
