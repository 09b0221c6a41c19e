package dev.kaptan.exploration.property;

import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.timeline.TextDiff;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A change of one field of a sample.
 *
 * @param path such as {@code spec.replicas}
 * @param before missing if the sample does not set the field
 * @param after missing if the edit removes the field
 * @param edited the sample after the change
 */
record FieldEdit(Manifest sample, String path, JsonNode before, JsonNode after, Manifest edited) {

    String id() {
        return "%s/%s:%s%s"
                .formatted(sample.kind(), sample.name(), after.isMissingNode() ? "-" : "", path);
    }

    /** Returns whether it sets a field that operators pass on to their Pods. */
    boolean setsPodField() {
        return !after.isMissingNode()
                && Stream.of(path.split("[.\\[]", -1)).anyMatch(PodFields::isKnown);
    }

    /** Returns whether the new value is a made-up text, which the operator may well refuse. */
    boolean isGuess() {
        return before.isString() && after.isString();
    }

    @Override
    public String toString() {
        var field = "%s of %s %s".formatted(path, sample.kind(), sample.name());
        if (after.isMissingNode()) {
            return "removing " + field;
        }
        var value = TextDiff.excerpt(after.toString(), 0);
        return before.isMissingNode()
                ? "setting %s to %s".formatted(field, value)
                : "changing %s from %s to %s"
                        .formatted(field, TextDiff.excerpt(before.toString(), 0), value);
    }

    /** Like {@link #id}, for the field of a Pod that this one is a part of. */
    String podFieldId() {
        var names = List.of(path.split("\\.", -1));
        int last =
                IntStream.range(0, names.size())
                        .filter(i -> PodFields.isKnown(names.get(i)))
                        .findFirst()
                        .orElse(names.size() - 1);
        return sample.kind() + ":" + String.join(".", names.subList(0, last + 1));
    }
}
