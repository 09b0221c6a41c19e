package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.kind.Kind;

import java.util.function.Supplier;

/**
 * A run of bytes of an OpenAPI document. A document is the concatenation of its fragments, so it is
 * never in memory as a whole, and a change of one CRD changes only the fragments of its kinds.
 */
public sealed interface OpenApiFragment {

    /** Encodes the fragment on each call. */
    Supplier<byte[]> bytes();

    /**
     * Bytes that depend on one kind only.
     *
     * @param key equal for two fragments of the same kind exactly if their bytes are equal
     */
    record KindFragment(Kind kind, String key, Supplier<byte[]> bytes) implements OpenApiFragment {}

    /** Punctuation, the header, or the built-in definitions that a document refers to. */
    record SharedFragment(Supplier<byte[]> bytes) implements OpenApiFragment {}
}
