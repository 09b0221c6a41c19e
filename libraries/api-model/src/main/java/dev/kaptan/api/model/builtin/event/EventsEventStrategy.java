package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.validation.Field;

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
    private static final List<String> IMMUTABLE = List.of("involvedObject", "eventTime", "related");
    private static final List<String> IMMUTABLE_TEXTS =
            List.of("reason", "message", "type", "action", "reportingInstance");

    @Override
    public StorageConversion storageConversion() {
        return CONVERSION;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public void validateCreate(Field object) {
        Field event = validated(object);
        validateSeries(event.get("series"));
        event.get("eventTime").require();
        Field type = event.get("type");
        if (!type.is("Normal") && !type.is("Warning")) {
            type.invalid("", "has invalid value: " + type.text());
        }
        DEPRECATED.stream()
                .filter(name -> !event.get(name).isEmpty())
                .forEach(name -> event.get(name).invalid("", "needs to be unset"));
    }

    @Override
    public void validateUpdate(Field object, Field oldObject) {
        Field event = validated(object);
        Field old = Field.of(CONVERSION.toStored(oldObject.object()));
        validateSeries(event.get("series"));
        Stream.concat(IMMUTABLE.stream(), DEPRECATED.stream())
                .forEach(name -> event.get(name).requireUnchanged(old.get(name)));
        IMMUTABLE_TEXTS.forEach(
                name -> event.get(name).or("").requireUnchanged(old.get(name).or("")));
        event.get("reportingComponent")
                .reportedAt("reportingController")
                .requireUnchanged(old.get("reportingComponent"));
    }

    private static Field validated(Field object) {
        Field event = object.with(CONVERSION.toStored(object.object()));
        CoreEventStrategy.validate(event, "reportingController");
        return event;
    }

    private static void validateSeries(Field series) {
        if (series.isSet()) {
            if (series.get("count").number() < 2) {
                series.get("count").invalid("", "should be at least 2");
            }
            series.get("lastObservedTime").require();
        }
    }
}
