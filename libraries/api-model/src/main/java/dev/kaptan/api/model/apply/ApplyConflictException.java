package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Thrown when an applied configuration changes fields that other managers own. The message matches
 * upstream's.
 */
public final class ApplyConflictException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Map<FieldManagerIdentity, FieldSet> conflicts;
    private final transient List<Cause> causes;

    ApplyConflictException(Map<FieldManagerIdentity, FieldSet> conflicts) {
        this(conflicts, paths(conflicts));
    }

    private ApplyConflictException(
            Map<FieldManagerIdentity, FieldSet> conflicts,
            TreeMap<FieldManagerIdentity, List<String>> paths) {
        super(message(paths), null, false, false);
        var all = new ArrayList<Cause>();
        paths.forEach((fieldOwner, fields) ->
                fields.forEach(field ->
                        all.add(
                                new Cause(
                                        "FieldManagerConflict",
                                        "conflict with " + fieldOwner.displayName(),
                                        field))));
        this.conflicts = Map.copyOf(conflicts);
        this.causes = List.copyOf(all);
    }

    /** Returns a copy without the conflicts on the given fields, or null if no conflict remains. */
    @Nullable ApplyConflictException without(FieldSet permitted) {
        var left = new HashMap<FieldManagerIdentity, FieldSet>();
        conflicts.forEach((fieldOwner, fields) -> {
            FieldSet others = fields.difference(permitted);
            if (!others.isEmpty()) {
                left.put(fieldOwner, others);
            }
        });
        return left.isEmpty() ? null : new ApplyConflictException(left);
    }

    private static TreeMap<FieldManagerIdentity, List<String>> paths(
            Map<FieldManagerIdentity, FieldSet> conflicts) {
        var paths =
                new TreeMap<FieldManagerIdentity, List<String>>(FieldManagerIdentity.MESSAGE_ORDER);
        conflicts.forEach((fieldOwner, fields) ->
                fields.forEach(path ->
                        paths.computeIfAbsent(fieldOwner, missing -> new ArrayList<>())
                                .add(
                                        path.stream()
                                                .map(PathElement::displayName)
                                                .collect(Collectors.joining()))));
        return paths;
    }

    private static String message(TreeMap<FieldManagerIdentity, List<String>> paths) {
        int count = paths.values().stream().mapToInt(List::size).sum();
        if (count == 1) {
            var only = paths.firstEntry();
            return "Apply failed with 1 conflict: conflict with %s: %s"
                    .formatted(only.getKey().displayName(), only.getValue().getFirst());
        }
        return "Apply failed with "
                + count
                + " conflicts: "
                + paths.entrySet().stream()
                        .map(entry ->
                                "conflicts with "
                                        + entry.getKey().displayName()
                                        + ":\n- "
                                        + String.join("\n- ", entry.getValue()))
                        .collect(Collectors.joining("\n"));
    }

    /** Returns one cause per field and owner. */
    public List<Cause> causes() {
        return causes;
    }
}
