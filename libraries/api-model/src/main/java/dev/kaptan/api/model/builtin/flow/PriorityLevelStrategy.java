package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for PriorityLevelConfigurations, based on upstream's
 * registry/flowcontrol/prioritylevelconfiguration.
 */
public final class PriorityLevelStrategy extends SpecStatusStrategy {

    private static final String EXEMPT = "exempt";

    /** The number of hash bits available for shuffle sharding, which assigns flows to queues. */
    private static final int HASH_BITS = 60;

    private static final long MAX_QUEUES = 10_000_000;

    @Override
    public List<Cause> validateCreate(ObjectNode level) {
        var errors = new FieldErrors();
        JsonNode spec = level.path("spec");
        String type = spec.path("type").asString("");
        boolean exempt = type.equals("Exempt");
        if (Json.text(level, "metadata", "name").equals(EXEMPT) != exempt) {
            errors.invalid("spec.type", type, "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        if (type.isEmpty()) {
            errors.notSupported("spec.type", "", List.of("Exempt", "Limited"));
        } else if (exempt) {
            if (spec.has("limited")) {
                errors.forbidden("spec.limited", "must be nil if the type is not Limited");
            }
            validateShares(spec.path(EXEMPT), "spec.exempt", errors);
        } else if (type.equals("Limited")) {
            if (spec.has(EXEMPT)) {
                errors.forbidden("spec.exempt", "must be nil if the type is Limited");
            }
            validateLimited(spec.path("limited"), errors);
        }
        return errors.causes();
    }

    private static void validateLimited(JsonNode limited, FieldErrors errors) {
        if (limited.isMissingNode()) {
            errors.required("spec.limited", "must not be empty when type is Limited");
            return;
        }
        validateShares(limited, "spec.limited", errors);
        long borrowing = limited.path("borrowingLimitPercent").asLong(0);
        if (borrowing < 0) {
            errors.invalid(
                    "spec.limited.borrowingLimitPercent",
                    borrowing,
                    "if specified, must be a non-negative integer");
        }
        validateLimitResponse(limited.path("limitResponse"), "spec.limited.limitResponse", errors);
    }

    private static void validateShares(JsonNode level, String path, FieldErrors errors) {
        long shares = level.path("nominalConcurrencyShares").asLong(0);
        if (shares < 0) {
            errors.invalid(
                    path + ".nominalConcurrencyShares", shares, "must be a non-negative integer");
        }
        long lendable = level.path("lendablePercent").asLong(0);
        if (lendable < 0 || lendable > 100) {
            errors.invalid(
                    path + ".lendablePercent", lendable, "must be between 0 and 100, inclusive");
        }
    }

    private static void validateLimitResponse(JsonNode response, String path, FieldErrors errors) {
        boolean queuing = response.has("queuing");
        if (Json.text(response, "type").isEmpty()) {
            errors.notSupported(path + ".type", "", List.of("Queue", "Reject"));
        } else if (response.path("type").asString("").equals("Reject") && queuing) {
            errors.forbidden(
                    path + ".queuing", "must be nil if limited.limitResponse.type is not Limited");
        } else if (response.path("type").asString("").equals("Queue") && !queuing) {
            errors.required(
                    path + ".queuing",
                    "must not be empty if limited.limitResponse.type is Limited");
        } else if (queuing) {
            validateQueuing(response.path("queuing"), path + ".queuing", errors);
        }
    }

    private static void validateQueuing(JsonNode queuing, String path, FieldErrors errors) {
        requirePositive(queuing, path, "queueLengthLimit", errors);
        long queues = requirePositive(queuing, path, "queues", errors);
        if (queues > MAX_QUEUES) {
            errors.invalid(path + ".queues", queues, "must not be greater than " + MAX_QUEUES);
        }
        long hand = requirePositive(queuing, path, "handSize", errors);
        if (hand > queues) {
            errors.invalid(
                    path + ".handSize",
                    hand,
                    "should not be greater than queues (%d)".formatted(queues));
        } else if (hand > 0 && Math.ceil(log2(queues) * hand) > HASH_BITS) {
            errors.invalid(
                    path + ".handSize",
                    hand,
                    "required entropy bits of deckSize %d and handSize %d should not be greater than %d"
                            .formatted(queues, hand, HASH_BITS));
        }
    }

    private static double log2(long number) {
        return Math.log(number) / Math.log(2);
    }

    private static long requirePositive(
            JsonNode queuing, String path, String field, FieldErrors errors) {
        long value = queuing.path(field).asLong(1);
        if (value <= 0) {
            errors.invalid(path + "." + field, value, "must be positive");
        }
        return value;
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode level, ObjectNode old) {
        return validateCreate(level);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        return FlowConditionValidation.validate(object);
    }
}
