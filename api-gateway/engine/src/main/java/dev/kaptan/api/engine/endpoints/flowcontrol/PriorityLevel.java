package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A parsed PriorityLevelConfiguration.
 *
 * @param limits null if the level is exempt
 */
public record PriorityLevel(String name, String uid, @Nullable ConcurrencyLimits limits) {

    /**
     * The concurrency limits of a level.
     *
     * @param shares its share of the server's seats, relative to all levels
     * @param lendablePercent the percentage of its seats that other levels may borrow while they
     *     are unused
     * @param borrowingPercent how many seats it may borrow, as a percentage of its own; null for no
     *     limit
     * @param queuing null if requests without a seat are rejected
     */
    public record ConcurrencyLimits(
            int shares,
            int lendablePercent,
            @Nullable Integer borrowingPercent,
            @Nullable QueuingConfig queuing) {
        public ConcurrencyLimits {
            shares = Math.max(0, shares);
            lendablePercent = Math.clamp(lendablePercent, 0, 100);
        }
    }

    /**
     * The queuing configuration.
     *
     * @param handSize the number of queues that a flow chooses from
     * @param queueLength the maximum number of requests per queue
     */
    public record QueuingConfig(int queues, int handSize, int queueLength) {

        /**
         * The maximum number of queues. The API allows ten million, but more queues would only cost
         * memory without isolating flows better.
         */
        private static final int MAX_QUEUES = 10_000;

        public QueuingConfig {
            queues = Math.clamp(queues, 1, MAX_QUEUES);
            handSize = Math.clamp(handSize, 1, queues);
            queueLength = Math.max(1, queueLength);
        }
    }

    static PriorityLevel of(ObjectNode level) {
        JsonNode limited = level.path("spec").path("limited");
        boolean exempt = Json.text(level, "spec", "type").equals("Exempt");
        return new PriorityLevel(
                MetadataFields.name(level),
                Json.text(level, "metadata", "uid"),
                exempt ? null : of(limited));
    }

    /** Parses {@code spec.limited}, with upstream's defaults for missing fields. */
    private static ConcurrencyLimits of(JsonNode limited) {
        JsonNode borrowing = limited.path("borrowingLimitPercent");
        JsonNode response = limited.path("limitResponse");
        JsonNode queuing = response.path("queuing");
        return new ConcurrencyLimits(
                limited.path("nominalConcurrencyShares").asInt(30),
                limited.path("lendablePercent").asInt(0),
                borrowing.isNumber() ? borrowing.asInt() : null,
                response.path("type").asString("").equals("Queue")
                        ? new QueuingConfig(
                                queuing.path("queues").asInt(64),
                                queuing.path("handSize").asInt(8),
                                queuing.path("queueLengthLimit").asInt(50))
                        : null);
    }
}
