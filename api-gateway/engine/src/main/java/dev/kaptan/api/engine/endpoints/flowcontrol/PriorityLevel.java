package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A PriorityLevelConfiguration.
 *
 * @param limits null where its requests are exempt from limits
 */
public record PriorityLevel(String name, String uid, @Nullable ConcurrencyLimits limits) {

    /**
     * How the requests of a level share the server.
     *
     * @param shares its part of the server's seats, relative to the shares of all levels
     * @param lendablePercent how much of that part others may use while this level does not
     * @param borrowingPercent how much it may use beyond its part, in percent of it; null: all that
     *     others lend
     * @param queuing null where requests are refused that find no seat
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
     * Where requests wait.
     *
     * @param handSize among how many queues a flow chooses
     * @param queueLength how many requests may wait in one queue
     */
    public record QueuingConfig(int queues, int handSize, int queueLength) {

        /** Ten million are allowed; beyond this they cost memory and tell no more flows apart. */
        private static final int MOST_QUEUES = 10_000;

        public QueuingConfig {
            queues = Math.clamp(queues, 1, MOST_QUEUES);
            handSize = Math.clamp(handSize, 1, queues);
            queueLength = Math.max(1, queueLength);
        }
    }

    static PriorityLevel of(ObjectNode level) {
        JsonNode limited = level.path("spec").path("limited");
        boolean exempt = Json.text(level, "spec", "type").equals("Exempt");
        return new PriorityLevel(
                MetadataFields.name(level), Json.text(level, "metadata", "uid"), exempt ? null : of(limited));
    }

    /** Defaults are upstream's; stored objects have them already. */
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
