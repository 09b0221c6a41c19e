package dev.kaptan.client.connect;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import tools.jackson.databind.ObjectMapper;

/** Reads {@code "items": null}, which Go servers write for an empty list, as an empty list. */
final class NullTolerantSerialization extends KubernetesSerialization {

    @Override
    protected ObjectMapper configureMapper(ObjectMapper mapper) {
        return super.configureMapper(mapper)
                .rebuild()
                .changeDefaultNullHandling(nulls -> JsonSetter.Value.forValueNulls(Nulls.SKIP))
                .build();
    }
}
