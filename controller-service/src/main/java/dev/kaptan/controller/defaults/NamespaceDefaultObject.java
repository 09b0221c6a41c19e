package dev.kaptan.controller.defaults;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

/** An object that every namespace must have. */
interface NamespaceDefaultObject<T extends HasMetadata> {
    String name();

    /**
     * Returns the desired object.
     *
     * @param present the current object, or null; returned unchanged if it is correct
     */
    T desired(String namespace, @Nullable T present);
}
