package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces the parts of names that differ between servers and between runs of one scenario. */
final class NameMask {
    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** A template hash: the decimal digits of a number, each replaced by another character. */
    private static final Pattern HASH = Pattern.compile("\\b[4-9bcdf]{7,10}\\b");

    /** What {@code generateName} appends. Names of the maximum length consist of a's. */
    private static final Pattern RANDOM_SUFFIX =
            Pattern.compile("(?<=[-a])(?<=-|a{20})[bcdfghjklmnpqrstvwxz2456789]{5}\\b");

    /** Where a long name is cut depends on the length of the hash that follows it. */
    private static final Pattern LONG_NAME = Pattern.compile("a{20,}");

    /** A CronJob names its Jobs after their scheduled time, in minutes since 1970. */
    private static final Pattern SCHEDULED_MINUTE = Pattern.compile("-[23]\\d{6}(\\d)\\b");

    private static final Pattern POD_CIDR = Pattern.compile("10\\.244\\.\\d+\\.0/24");

    private final String namespace;

    /** The template hashes in the order of their appearance; they become h1, h2 and so on. */
    private final Map<String, String> hashes = new HashMap<>();

    NameMask(String namespace) {
        this.namespace = namespace;
    }

    JsonNode apply(JsonNode tree) {
        return Json.parse(apply(tree.toString()));
    }

    String apply(String text) {
        var masked = UID.matcher(text.replace(namespace, "$ns")).replaceAll("<uid>");
        masked =
                HASH.matcher(masked)
                        .replaceAll(hash ->
                                hashes.computeIfAbsent(
                                        hash.group(), unseen -> "h" + (hashes.size() + 1)));
        masked = RANDOM_SUFFIX.matcher(masked).replaceAll("*");
        masked = SCHEDULED_MINUTE.matcher(masked).replaceAll("-m$1");
        masked = POD_CIDR.matcher(masked).replaceAll("<cidr>");
        return LONG_NAME.matcher(masked).replaceAll("a...");
    }
}
