package dev.kaptan.client.cache;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

import dev.kaptan.client.json.ModelCodecs;

import io.fabric8.kubernetes.api.model.ObjectMeta;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON mapper shared by all informers in the process, so that its type cache is built and held
 * only once.
 */
final class InformerJsonMapper {
    /**
     * Follows Go's JSON conventions: a null element of a map or list is the empty value, and a null
     * map or list is empty.
     */
    private static final JsonSetter.Value NULLS =
            JsonSetter.Value.construct(Nulls.SKIP, Nulls.AS_EMPTY);

    /**
     * Skips managedFields: they make up a third of an object and no controller reads them. The
     * server preserves them on update.
     */
    private static final JsonIgnoreProperties.Value MANAGED_FIELDS =
            JsonIgnoreProperties.Value.forIgnoredProperties("managedFields");

    static final JsonMapper MAPPER =
            ModelCodecs.addInterningTo(JsonMapper.builder())
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .withConfigOverride(ObjectMeta.class, type -> type.setIgnorals(MANAGED_FIELDS))
                    .changeDefaultNullHandling(nulls -> NULLS)
                    .build();

    private InformerJsonMapper() {}
}
