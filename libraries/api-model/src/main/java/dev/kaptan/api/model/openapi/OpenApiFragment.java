package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.kind.Kind;

import java.util.function.Supplier;

/**
 * A byte range of an OpenAPI document. A document is the concatenation of its fragments, so it is
 * never fully in memory, and changing a CRD affects only the fragments of its kinds.
 */
public sealed interface OpenApiFragment {

    /** Returns a supplier that encodes the fragment again on each call. */
    Supplier<byte[]> bytes();

    /**
     * A fragment that depends on only one kind.
     *
     * @param key the cache key, which distinguishes the fragments of one kind
     */
    record KindFragment(Kind kind, String key, Supplier<byte[]> bytes) implements OpenApiFragment {}

    /**
     * A fragment that belongs to no single kind: the header, a separator, or built-in definitions.
     */
    record SharedFragment(Supplier<byte[]> bytes) implements OpenApiFragment {}
}
