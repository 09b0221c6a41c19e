package dev.kaptan.client.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * An index that finds cached objects by a derived value without a full scan.
 *
 * @param values a pure function that returns an object's index values
 */
public record CacheIndex<T>(String name, Function<? super T, ? extends Collection<String>> values) {
    /** The name of the index by namespace, which every store has. */
    public static final String NAMESPACE = "namespace";

    /** The name of the index by the UID of an object's controller. */
    public static final String CONTROLLER = "controller";

    /** The name of the index of Pods by {@code spec.nodeName}. */
    public static final String NODE = "node";

    public CacheIndex {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(values, "values");
    }

    static <T extends HasMetadata> CacheIndex<T> byNamespace() {
        return new CacheIndex<>(NAMESPACE, object -> present(object.getMetadata().getNamespace()));
    }

    /** Returns an index of objects by the UID of their controller. */
    public static <T extends HasMetadata> CacheIndex<T> byController() {
        return new CacheIndex<>(
                CONTROLLER,
                object ->
                        object.getMetadata().getOwnerReferences().stream()
                                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                                .map(OwnerReference::getUid)
                                .toList());
    }

    /** Returns an index of Pods by node name. */
    public static CacheIndex<Pod> podsByNode() {
        return new CacheIndex<>(NODE, pod -> present(pod.getSpec().getNodeName()));
    }

    @SuppressWarnings("NullAway") // the client's model is not annotated: absent strings are null
    private static List<String> present(String value) {
        return value == null || value.isEmpty() ? List.of() : List.of(value);
    }
}
