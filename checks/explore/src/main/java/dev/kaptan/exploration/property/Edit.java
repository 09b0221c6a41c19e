package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A change of the samples.
 *
 * @param description such as {@code removing spec.size of Cache a}
 * @param previous the edit that comes before it; null if it follows the creation of the samples
 * @param field null if the user has chosen the edit
 */
record Edit(
        String id,
        String description,
        Step.Apply step,
        @Nullable Edit previous,
        @Nullable FieldEdit field) {

    static Edit of(FieldEdit field, List<Manifest> samples) {
        var edited =
                samples.stream()
                        .map(each -> each.equals(field.sample()) ? field.edited() : each)
                        .toList();
        return new Edit(field.id(), field.toString(), new Step.Apply(samples, edited), null, field);
    }

    /** Returns the name of its step. */
    String name() {
        return field == null ? id : "edit";
    }
}
