package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import tools.jackson.databind.node.MissingNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The subset of a resource that a list or watch selects.
 *
 * @param prefix the storage key prefix of the resource or of one namespace, or the whole key if
 *     {@code fields} select an object by name
 * @param fields requirements on the values of {@link CachedObject#fields}
 */
public record ObjectSelection(String prefix, LabelSelector labels, List<FieldRequirement> fields) {

    /**
     * A requirement on one field's value.
     *
     * @param index the field's position in the {@link SelectableFieldIndex}
     */
    public record FieldRequirement(int index, boolean negated, String value) {
        boolean matches(CachedObject object) {
            return object.fields().get(index).equals(value) != negated;
        }
    }

    public ObjectSelection {
        fields = List.copyOf(fields);
    }

    /** Selects all objects under a key prefix. */
    public static ObjectSelection all(String prefix) {
        return new ObjectSelection(prefix, LabelSelector.EVERYTHING, List.of());
    }

    /**
     * Creates a selection from the selectors of a request.
     *
     * @param version the API version that defines the field selector's field names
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
                            index.indexOf(version, requirement.field()),
                            requirement.negated(),
                            requirement.value()));
        }
        return new ObjectSelection(prefix, labels, terms);
    }

    /** Returns whether there are no label or field selectors. */
    public boolean everything() {
        return labels.matchesEverything() && fields.isEmpty();
    }

    /** Returns whether it selects one object by its name. */
    public boolean isByName() {
        return !prefix.endsWith("/");
    }

    /** Returns whether an object with this key and unknown content may be selected. */
    boolean mayContain(String key) {
        return isByName() ? key.equals(prefix) : key.startsWith(prefix);
    }

    boolean contains(CachedObject object) {
        for (FieldRequirement term : fields) {
            if (!term.matches(object)) {
                return false;
            }
        }
        return object.key().startsWith(prefix)
                && (labels.matchesEverything() || labels.matches(labelsOf(object)));
    }

    private static tools.jackson.databind.JsonNode labelsOf(CachedObject object) {
        return object.labels() == null ? MissingNode.getInstance() : object.labels();
    }

    /** Returns the smallest string that sorts after all keys with the prefix. */
    String end() {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }
}
