package dev.kaptan.client.json;

import dev.kaptan.helpers.collection.LossyInterner;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * Makes decoded objects share their equal parts, which must then stay unchanged (ADR 127). Parts
 * are interned from the leaves upwards, so two objects are equal if their fields are identical. The
 * model's own {@code equals} would not do: it takes {@code 1Gi} for {@code 1073741824}.
 */
final class ModelInterner {

    private static final LossyInterner VALUES = LossyInterner.SHARED;

    private final ModelAccessor accessor;
    private final BiPredicate<Object, Object> sameFields = this::hasSameFields;

    ModelInterner(ModelAccessor accessor) {
        this.accessor = accessor;
    }

    /** Returns the object or an equal one. Its fields of model classes are interned already. */
    Object intern(Object object) {
        int hash = object.getClass().hashCode();
        for (int i = 0; i < accessor.names.length; i++) {
            Object value = accessor.get(object, i);
            if (value != null) {
                Object shared = internField(value);
                accessor.set(object, i, shared);
                hash = 31 * (hash + i) + System.identityHashCode(shared);
            }
        }
        var additional = accessor.additionalProperties(object);
        if (additional != null) {
            if (!additional.isEmpty()) {
                return object;
            }
            accessor.setAdditionalProperties(object, Collections.emptyMap());
        }
        return object instanceof HasMetadata ? object : VALUES.intern(object, hash, sameFields);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasSameFields(Object one, Object other) {
        for (int i = 0; i < accessor.names.length; i++) {
            if (accessor.get(one, i) != accessor.get(other, i)) {
                return false;
            }
        }
        return true;
    }

    private static Object internField(Object value) {
        if (value instanceof ModelAccessor.Omitted omitted) {
            return omitted == ModelAccessor.Omitted.LIST
                    ? Collections.emptyList()
                    : Collections.emptyMap();
        }
        if (value instanceof String || value instanceof Long || value instanceof Integer) {
            return VALUES.intern(value);
        }
        if (value instanceof Quantity quantity) {
            return VALUES.intern(
                    quantity,
                    Objects.hash(quantity.getAmount(), quantity.getFormat()),
                    (one, other) ->
                            Objects.equals(one.getAmount(), other.getAmount())
                                    && Objects.equals(one.getFormat(), other.getFormat()));
        }
        if (value instanceof IntOrString either) {
            return VALUES.intern(
                    either,
                    ~Objects.hashCode(either.getValue()),
                    (one, other) -> Objects.equals(one.getValue(), other.getValue()));
        }
        if (value instanceof List<?> list) {
            return internList(list);
        }
        return value instanceof Map<?, ?> map ? internMap(map) : value;
    }

    /** Unlike those of {@code List.of}, the lists that it returns accept null in queries. */
    private static List<?> internList(List<?> list) {
        if (list.isEmpty()) {
            return Collections.emptyList();
        }
        var elements = list.toArray();
        int hash = 1;
        for (int i = 0; i < elements.length; i++) {
            elements[i] = elements[i] == null ? null : internField(elements[i]);
            hash = 31 * hash + System.identityHashCode(elements[i]);
        }
        return VALUES.intern(
                elements.length == 1
                        ? Collections.singletonList(elements[0])
                        : Arrays.asList(elements),
                hash,
                ModelInterner::hasSameElements);
    }

    private static Map<?, ?> internMap(Map<?, ?> map) {
        if (map.isEmpty()) {
            return Collections.emptyMap();
        }
        var entries = LinkedHashMap.<Object, Object>newLinkedHashMap(map.size());
        int hash = 1;
        for (var entry : map.entrySet()) {
            Object value = entry.getValue() == null ? null : internField(entry.getValue());
            entries.put(entry.getKey(), value);
            hash = 31 * (hash + entry.getKey().hashCode()) + System.identityHashCode(value);
        }
        return VALUES.intern(
                Collections.unmodifiableMap(entries),
                hash,
                (one, other) ->
                        List.copyOf(one.keySet()).equals(List.copyOf(other.keySet()))
                                && hasSameElements(one.values(), other.values()));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean hasSameElements(Collection<?> one, Collection<?> other) {
        if (one.size() != other.size()) {
            return false;
        }
        var others = other.iterator();
        for (Object element : one) {
            if (element != others.next()) {
                return false;
            }
        }
        return true;
    }
}
