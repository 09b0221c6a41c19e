package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.kind.Kind;

import java.util.function.Supplier;

/**
 * A byte range of an OpenAPI document. A document is the concatenation of its fragments, so it is
 * never fully in memory, and changing a CRD affects only the fragments of its kinds.
 */
public sealed interface OpenApiFragment {

    /** Encodes the fragment on each call. */
    Supplier<byte[]> bytes();

    /**
     * A fragment that depends on only one kind.
     *
     * @param key identifies the content among the kind's fragments, for caching
     */
    record KindFragment(Kind kind, String key, Supplier<byte[]> bytes) implements OpenApiFragment {}

    /** Punctuation, the header, or the built-in definitions that a document refers to. */
    record SharedFragment(Supplier<byte[]> bytes) implements OpenApiFragment {}
}
