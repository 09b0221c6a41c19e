package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.names.NameValidation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Warns about finalizer names that could conflict with those of other writers. */
final class FinalizerWarnings {

    private static final Set<String> STANDARD =
            Set.of("kubernetes", "orphan", "foregroundDeletion");

    private FinalizerWarnings() {}

    /** Returns one warning for each problem with a newly added finalizer. */
    static List<String> of(ObjectNode object, @Nullable ObjectNode old) {
        var added = new TreeSet<>(MetadataFields.finalizers(object));
        if (old != null) {
            MetadataFields.finalizers(old).forEach(added::remove);
        }
        var warnings = new ArrayList<String>();
        for (String finalizer : added) {
            String place = "metadata.finalizers: \"" + finalizer + "\": ";
            NameValidation.qualifiedName(finalizer).forEach(each -> warnings.add(place + each));
            if (finalizer.indexOf('/') < 0 && !STANDARD.contains(finalizer)) {
                warnings.add(
                        place
                                + "prefer a domain-qualified finalizer name including a path (/) to"
                                + " avoid accidental conflicts with other finalizer writers");
            }
        }
        return warnings;
    }
}
