package dev.kaptan.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.jackson.Jackson2JdkTypesModule;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * fabric8's serialization with {@link ModelCodecs}. It reads {@code "items": null}, which Go
 * servers write for an empty list, as an empty list.
 */
public final class ModelSerialization extends KubernetesSerialization {

    /** The instance of all clients. Use it instead of fabric8's static {@code Serialization}. */
    public static final KubernetesSerialization SHARED = new ModelSerialization();

    private ModelSerialization() {
        super(
                // Jackson 2 gives each thread its own buffers, and virtual threads are many.
                JsonMapper.builder(
                                JsonFactory.builderWithJackson2Defaults()
                                        .recyclerPool(JsonRecyclerPools.defaultPool())
                                        .build())
                        .configureForJackson2()
                        .addModule(new Jackson2JdkTypesModule())
                        .build(),
                false);
    }

    @Override
    protected ObjectMapper configureMapper(ObjectMapper mapper) {
        return ModelCodecs.addTo(((JsonMapper) super.configureMapper(mapper)).rebuild())
                .changeDefaultNullHandling(nulls -> JsonSetter.Value.forValueNulls(Nulls.SKIP))
                .build();
    }

    @Override
    public @Nullable Class<? extends KubernetesResource> getRegisteredKubernetesResource(
            String apiVersion, String kind) {
        return KindDeserializer.INSTANCE.getRegisteredKind(apiVersion, kind);
    }

    @Override
    public void registerKubernetesResource(Class<? extends KubernetesResource> type) {
        KindDeserializer.INSTANCE.registerKubernetesResource(type);
    }

    @Override
    public void registerKubernetesResource(
            String apiVersion, String kind, Class<? extends KubernetesResource> type) {
        KindDeserializer.INSTANCE.registerCustomKind(apiVersion, kind, type);
    }
}
