package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import tools.jackson.databind.node.MissingNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a resource that a list or watch is about.
 *
 * @param prefix of the storage keys: that of the resource or of one namespace in it, or the whole
 *     key where {@code fields} name an object
 * @param fields requirements on the values of {@link CachedObject#fields}
 */
public record ObjectSelection(String prefix, LabelSelector labels, List<FieldRequirement> fields) {

    /**
     * @param index of the field in the {@link SelectableFieldIndex}
     */
    public record FieldRequirement(int index, boolean negated, String value) {
        boolean matches(CachedObject object) {
            return object.fields().get(index).equals(value) != negated;
        }
    }

    public ObjectSelection {
        fields = List.copyOf(fields);
    }

    /** All objects below a prefix. */
    public static ObjectSelection all(String prefix) {
        return new ObjectSelection(prefix, LabelSelector.EVERYTHING, List.of());
    }

    /**
     * @param version the version that defines the names in the field selector
     */
    public static ObjectSelection of(
            SelectableFieldIndex index,
            Kind version,
            String prefix,
            LabelSelector labels,
            FieldSelector fields) {
        var terms = new ArrayList<FieldRequirement>();
        for (FieldSelector.Requirement requirement : fields.requirements()) {
            terms.add(
                    new FieldRequirement(
                            index.placeOf(version, requirement.field()),
                            requirement.negated(),
                            requirement.value()));
        }
        return new ObjectSelection(prefix, labels, terms);
    }

    /** Whether nothing but the prefix restricts it. */
    public boolean everything() {
        return labels.everything() && fields.isEmpty();
    }

    boolean contains(CachedObject object) {
        return object.key().startsWith(prefix)
                && fields.stream().allMatch(term -> term.matches(object))
                && (labels.everything() || labels.matches(labelsOf(object)));
    }

    private static tools.jackson.databind.JsonNode labelsOf(CachedObject object) {
        return object.labels() == null ? MissingNode.getInstance() : object.labels();
    }

    /** The smallest string behind all keys of the prefix. */
    String end() {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }
}
