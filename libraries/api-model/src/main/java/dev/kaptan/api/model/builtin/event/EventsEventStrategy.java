package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/**
 * The strategy for {@code events.k8s.io} Events, which are stored as core Events. As upstream,
 * errors name the core fields.
 */
public final class EventsEventStrategy implements KindStrategy {
    private static final EventConversion CONVERSION = new EventConversion();
    private static final List<String> DEPRECATED =
            List.of("firstTimestamp", "lastTimestamp", "count", "source");
    private static final List<String> IMMUTABLE =
            List.of(
                    "involvedObject",
                    "reason",
                    "message",
                    "type",
                    "eventTime",
                    "action",
                    "related",
                    "reportingInstance");

    @Override
    public StorageConversion storageConversion() {
        return CONVERSION;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode object) {
        Field event = validated(object);
        validateSeries(event.get("series"));
        event.get("eventTime").require();
        Field type = event.get("type");
        if (!type.is("Normal") && !type.is("Warning")) {
            event.errors().invalid("type", "", "has invalid value: " + type.text());
        }
        DEPRECATED.stream()
                .filter(name -> !event.get(name).isEmpty())
                .forEach(name -> event.errors().invalid(name, "", "needs to be unset"));
        return event.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode object, ObjectNode oldObject) {
        Field event = validated(object);
        Field old = Field.of(CONVERSION.toStored(oldObject));
        validateSeries(event.get("series"));
        Stream.concat(IMMUTABLE.stream(), DEPRECATED.stream())
                .forEach(name -> event.get(name).requireUnchanged(old.get(name)));
        event.get("reportingComponent")
                .reportedAt("reportingController")
                .requireUnchanged(old.get("reportingComponent"));
        return event.causes();
    }

    private static Field validated(ObjectNode object) {
        Field event = Field.of(CONVERSION.toStored(object));
        CoreEventStrategy.validate(event, "reportingController");
        return event;
    }

    private static void validateSeries(Field series) {
        if (series.isSet()) {
            series.get("count").invalidIf(series.get("count").number() < 2, "should be at least 2");
            series.get("lastObservedTime").require();
        }
    }
}
