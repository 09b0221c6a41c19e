package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;
import dev.kaptan.helpers.time.GoTimeZones;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The CEL accessors for timestamps, with an optional time zone, and for durations. */
final class TimeFunctions {

    private static final Pattern OFFSET =
            Pattern.compile("([+-]?)0*([0-9]{1,2}):\\+?0*([0-9]{1,2})");

    private TimeFunctions() {}

    static void addTo(FunctionLibrary library) {
        part(library, "getFullYear", ZonedDateTime::getYear);
        part(library, "getMonth", time -> time.getMonthValue() - 1);
        part(library, "getDate", ZonedDateTime::getDayOfMonth);
        part(library, "getDayOfMonth", time -> time.getDayOfMonth() - 1);
        part(library, "getDayOfWeek", time -> time.getDayOfWeek().getValue() % 7);
        part(library, "getDayOfYear", time -> time.getDayOfYear() - 1);
        part(library, "getHours", ZonedDateTime::getHour);
        part(library, "getMinutes", ZonedDateTime::getMinute);
        part(library, "getSeconds", ZonedDateTime::getSecond);
        part(library, "getMilliseconds", time -> time.getNano() / 1_000_000);
        total(library, "getHours", Duration::toHours);
        total(library, "getMinutes", Duration::toMinutes);
        total(library, "getSeconds", Duration::toSeconds);
        total(library, "getMilliseconds", Duration::toMillis);
    }

    private static void part(
            FunctionLibrary library, String name, ToLongFunction<ZonedDateTime> part) {
        library.addForReceiver(
                OffsetDateTime.class,
                name,
                (in, budget) -> {
                    var time = (OffsetDateTime) in[0];
                    return part.applyAsLong(
                            in.length == 1
                                    ? time.toZonedDateTime()
                                    : time.atZoneSameInstant(zone((String) in[1])));
                });
    }

    private static void total(
            FunctionLibrary library, String name, ToLongFunction<Duration> total) {
        library.addForReceiver(
                Duration.class, name, (in, budget) -> total.applyAsLong((Duration) in[0]));
    }

    private static ZoneId zone(String name) {
        Matcher offset = OFFSET.matcher(name);
        try {
            if (!offset.matches()) {
                return GoTimeZones.load(name);
            }
            int minutes =
                    60 * Integer.parseInt(offset.group(2)) + Integer.parseInt(offset.group(3));
            return ZoneOffset.ofTotalSeconds(
                    60 * (offset.group(1).equals("-") ? -minutes : minutes));
        } catch (DateTimeException | IllegalArgumentException malformed) {
            throw new CelException("unknown time zone " + name);
        }
    }
}
