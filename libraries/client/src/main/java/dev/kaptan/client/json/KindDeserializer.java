package dev.kaptan.client.json;

import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.internal.KubernetesDeserializer;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.TreeTraversingParser;

import java.util.List;

/**
 * Reads an object into the class for its apiVersion and kind. Unlike its superclass, it loads each
 * class on first use, and instantiates all model classes only for a kind without an accessor.
 */
final class KindDeserializer extends KubernetesDeserializer {
    static final KindDeserializer INSTANCE = new KindDeserializer();

    private static final class ClassPath {
        static final KubernetesDeserializer KINDS = new KubernetesDeserializer(true);
    }

    private KindDeserializer() {
        super(false);
    }

    @Override
    public KubernetesResource deserialize(JsonParser parser, DeserializationContext context) {
        JsonNode tree = context.readTree(parser);
        for (JsonNode object : tree.isArray() ? tree.values() : List.of(tree)) {
            getRegisteredKind(
                    object.path("apiVersion").stringValue(null),
                    object.path("kind").stringValue(null));
        }
        try (var again = new TreeTraversingParser(tree, context)) {
            again.nextToken();
            return super.deserialize(again, context);
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable Class<? extends KubernetesResource> getRegisteredKind(
            @Nullable String apiVersion, @Nullable String kind) {
        Class<? extends KubernetesResource> type = super.getRegisteredKind(apiVersion, kind);
        if (type != null || apiVersion == null || kind == null) {
            return type;
        }
        type = GeneratedAccessors.kind(apiVersion + "/" + kind);
        if (type == null) {
            type = ClassPath.KINDS.getRegisteredKind(apiVersion, kind);
        }
        if (type != null) {
            registerCustomKind(apiVersion, kind, type);
        }
        return type;
    }
}
