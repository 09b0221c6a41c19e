package dev.kaptan.client.cache;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** One reader for all informers of the process, so that its type cache is warm and held once. */
final class InformerJson {
    /**
     * A null in a map or list is the empty value, as it is for clients in Go. One in place of a map
     * or list is an empty one: servers in Go write it so.
     */
    private static final JsonSetter.Value NULLS =
            JsonSetter.Value.construct(Nulls.SKIP, Nulls.AS_EMPTY);

    static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .changeDefaultNullHandling(nulls -> NULLS)
                    .build();

    private InformerJson() {}
}
