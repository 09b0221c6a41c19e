package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.validation.Field;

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
    public void validateCreate(Field level) {
        Field spec = level.get("spec");
        Field type = spec.get("type").or("");
        type.invalidIf(
                level.get("metadata", "name").is(EXEMPT) != type.is("Exempt"),
                "must be 'Exempt' if and only if `name` is 'exempt'");
        if (type.isEmpty()) {
            type.requireOneOf("Exempt", "Limited");
        } else if (type.is("Exempt")) {
            spec.get("limited").forbidIfSet("must be nil if the type is not Limited");
            validateShares(spec.get(EXEMPT));
        } else if (type.is("Limited")) {
            spec.get(EXEMPT).forbidIfSet("must be nil if the type is Limited");
            validateLimited(spec.get("limited"));
        }
    }

    private static void validateLimited(Field limited) {
        if (!limited.isSet()) {
            limited.required("must not be empty when type is Limited");
            return;
        }
        validateShares(limited);
        Field borrowing = limited.get("borrowingLimitPercent");
        borrowing.invalidIf(borrowing.number() < 0, "if specified, must be a non-negative integer");
        validateLimitResponse(limited.get("limitResponse"));
    }

    private static void validateShares(Field level) {
        Field shares = level.get("nominalConcurrencyShares");
        shares.invalidIf(shares.number() < 0, "must be a non-negative integer");
        level.get("lendablePercent").requireBetween(0, 100);
    }

    private static void validateLimitResponse(Field response) {
        Field type = response.get("type");
        Field queuing = response.get("queuing");
        if (type.isEmpty()) {
            type.requireOneOf("Queue", "Reject");
        } else if (type.is("Reject")) {
            queuing.forbidIfSet("must be nil if limited.limitResponse.type is not Limited");
        } else if (queuing.isSet()) {
            validateQueuing(queuing);
        } else {
            queuing.requiredIf(
                    type.is("Queue"), "must not be empty if limited.limitResponse.type is Limited");
        }
    }

    private static void validateQueuing(Field queuing) {
        requirePositive(queuing.get("queueLengthLimit"));
        long queues = requirePositive(queuing.get("queues"));
        queuing.get("queues")
                .invalidIf(queues > MAX_QUEUES, "must not be greater than " + MAX_QUEUES);
        Field handSize = queuing.get("handSize").or(1);
        long hand = requirePositive(handSize);
        if (hand > queues) {
            handSize.invalid("should not be greater than queues (%d)".formatted(queues));
        } else if (hand > 0 && Math.ceil(log2(queues) * hand) > HASH_BITS) {
            handSize.invalid(
                    "required entropy bits of deckSize %d and handSize %d should not be greater than %d"
                            .formatted(queues, hand, HASH_BITS));
        }
    }

    private static double log2(long number) {
        return Math.log(number) / Math.log(2);
    }

    private static long requirePositive(Field field) {
        long value = field.or(1).number();
        field.invalidIf(value <= 0, "must be positive");
        return value;
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
        KindStrategySupport.restoreMetadataField(object, old, "generateName");
    }

    @Override
    public List<String> resetFields(String subresource) {
        return subresource.isEmpty() ? List.of() : List.of("metadata", "spec");
    }

    @Override
    public void validateStatusUpdate(Field object, Field old) {
        FlowConditionValidation.validate(object);
    }
}
