package dev.kaptan.fault.internal;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/**
 * A fault and the requests that it affects.
 *
 * @param code the status of an {@link Effect#ERROR}
 * @param duration the length of a {@link Effect#DELAY} or {@link Effect#WATCH_LAG}
 * @param attributes the values that a request must have
 * @param times the maximum number of hits
 */
public record FaultSpec(
        Effect effect, int code, Duration duration, Map<Attribute, String> attributes, int times) {

    public enum Effect {
        ERROR,
        DELAY,
        LOST_RESPONSE,
        WATCH_LAG,
        WATCH_DROP,
        WATCH_EXPIRY
    }

    public enum Attribute {
        CLIENT,
        VERB,
        RESOURCE,
        SUBRESOURCE,
        NAMESPACE,
        NAME
    }

    @Override
    public String toString() {
        var amount =
                switch (effect) {
                    case ERROR -> " " + code;
                    case DELAY, WATCH_LAG -> " of " + duration.toMillis() + " ms";
                    case LOST_RESPONSE, WATCH_DROP, WATCH_EXPIRY -> "";
                };
        return effect.name().toLowerCase(Locale.ROOT).replace('_', ' ') + amount;
    }
}
