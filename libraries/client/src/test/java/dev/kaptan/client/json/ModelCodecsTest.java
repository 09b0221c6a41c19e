package dev.kaptan.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;

import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NFSVolumeSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.node.v1alpha1.RuntimeClass;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/** Compares the generated codecs with Jackson's reflection, for every class that has one. */
class ModelCodecsTest {
    private static final JsonMapper TREES = new JsonMapper();
    private static final KubernetesSerialization GENERATED = ModelSerialization.SHARED;
    private static final KubernetesSerialization REFLECTIVE =
            new KubernetesSerialization() {
                @Override
                protected ObjectMapper configureMapper(ObjectMapper mapper) {
                    return super.configureMapper(mapper)
                            .rebuild()
                            .changeDefaultNullHandling(
                                    nulls -> JsonSetter.Value.forValueNulls(Nulls.SKIP))
                            .build();
                }
            };

    /** What a generated document has in each property. */
    private enum Content {
        VALUES,
        EMPTY,
        NULLS,
        NULL_ELEMENTS
    }

    static final class Inlined {
        @JsonProperty String own;
        @JsonUnwrapped public ObjectReference reference;
        @JsonProperty ObjectMeta metadata;
    }

    @Test
    void coversTheClassesThatTheServicesUse() throws Exception {
        assertThat(classes())
                .contains(
                        Pod.class,
                        PodList.class,
                        NFSVolumeSource.class,
                        Status.class,
                        WatchEvent.class,
                        GenericKubernetesResource.class,
                        PartialObjectMetadata.class,
                        Config.class)
                .doesNotContain(RuntimeClass.class);
    }

    @Test
    void aMapperUsesTheCodecs() {
        var mapper = ModelCodecs.addTo(JsonMapper.builder()).build();

        assertThat(mapper._serializationContext().findValueSerializer(Pod.class))
                .isInstanceOf(ModelSerializer.class);
        assertThat(
                        mapper._deserializationContext()
                                .findRootValueDeserializer(mapper.constructType(Pod.class)))
                .isInstanceOf(ModelDeserializer.class);
    }

    @Test
    void readsAndWritesEveryClassAsFabric8Does() throws Exception {
        for (Class<?> type : classes()) {
            for (Content content : Content.values()) {
                String json = document(type, content, 0).toString();
                Object expected = REFLECTIVE.unmarshal(json, type);
                Object actual = GENERATED.unmarshal(json, type);

                assertThat(actual).as("%s from %s", type, json).isEqualTo(expected);
                assertThat(GENERATED.asJson(actual))
                        .as("%s", type)
                        .isEqualTo(REFLECTIVE.asJson(expected));
            }
        }
    }

    /** These are the settings of the informers and of the Pod template hash. */
    @Test
    @Tag("nightly")
    void followsTheMappersNullHandlingAndOrder() throws Exception {
        for (var nulls :
                List.of(
                        JsonSetter.Value.empty(),
                        JsonSetter.Value.construct(Nulls.SKIP, Nulls.AS_EMPTY))) {
            var reflective =
                    JsonMapper.builder()
                            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                            .changeDefaultNullHandling(unused -> nulls)
                            .build();
            var generated = ModelCodecs.addTo(reflective.rebuild()).build();
            var interning = ModelCodecs.addInterningTo(reflective.rebuild()).build();
            for (Class<?> type : classes()) {
                for (Content content : Content.values()) {
                    String json = document(type, content, 0).toString();
                    Object expected = reflective.readValue(json, type);
                    Object actual = generated.readValue(json, type);

                    assertThat(actual).as("%s from %s", type, json).isEqualTo(expected);
                    assertThat(generated.writeValueAsString(actual))
                            .as("%s", type)
                            .isEqualTo(reflective.writeValueAsString(expected));
                    assertThat(generated.writeValueAsString(interning.readValue(json, type)))
                            .as("%s, interned", type)
                            .isEqualTo(reflective.writeValueAsString(expected));
                }
            }
        }
    }

    @Test
    void anAdditionalPropertyReplacesTheDeclaredOne() {
        var metadata = new ObjectMetaBuilder().withName("declared").withUid("kept").build();
        metadata.setAdditionalProperty("name", 1);
        metadata.setAdditionalProperty("labels", null);

        assertThat(GENERATED.asJson(metadata))
                .isEqualTo(REFLECTIVE.asJson(metadata))
                .doesNotContain("declared");
    }

    @Test
    void findsTheSameClassForEachKind() throws Exception {
        for (Class<?> type : classes()) {
            String apiVersion = HasMetadata.getApiVersion(type);
            String kind = HasMetadata.getKind(type);
            assertThat(GENERATED.getRegisteredKubernetesResource(apiVersion, kind))
                    .isEqualTo(REFLECTIVE.getRegisteredKubernetesResource(apiVersion, kind));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiVersion: v1, kind: List, items: [{apiVersion: apps/v1, kind: DaemonSet}]}",
                "{apiVersion: node.k8s.io/v1alpha1, kind: RuntimeClass, spec: {runtimeHandler: x}}",
                "{apiVersion: example.com/v1, kind: Unknown, spec: {a: null}}",
                "{apiVersion: v1, kind: Pod, spec: {volumes: [{secret: {defaultMode: '0644'}}]}}",
                "{no: kind}"
            })
    void readsAnObjectOfAnyKindAsFabric8Does(String yaml) {
        Object actual = GENERATED.unmarshal("---\n" + yaml);

        assertThat(actual)
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(REFLECTIVE.unmarshal("---\n" + yaml));
    }

    @Test
    void aUsersClassCanInlineAModelClass() {
        String json = "{\"own\":\"a\",\"name\":\"b\",\"metadata\":{\"name\":\"c\"}}";

        var inlined = GENERATED.unmarshal(json, Inlined.class);

        assertThat(inlined.reference.getName()).isEqualTo("b");
        assertThat(TREES.readTree(GENERATED.asJson(inlined))).isEqualTo(TREES.readTree(json));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"ports\":[{\"targetPort\":1.5}]}",
                "{\"ports\":[{\"port\":\"x\"}]}",
                "{\"ports\":[3]}"
            })
    void anErrorNamesTheProperty(String json) {
        var mapper = ModelCodecs.addTo(JsonMapper.builder()).build();

        assertThatThrownBy(() -> mapper.readValue(json, ServiceSpec.class))
                .isInstanceOf(DatabindException.class)
                .hasMessageContaining("ServiceSpec[\"ports\"]");
    }

    private static List<Class<?>> classes() throws ReflectiveOperationException {
        var classes = new ArrayList<Class<?>>();
        for (Class<?> accessor : GeneratedAccessors.class.getDeclaredClasses()) {
            classes.add(
                    ((ModelAccessor) accessor.getDeclaredConstructor().newInstance())
                            .create()
                            .getClass());
        }
        return classes;
    }

    /** Fills every field that the class declares, whether or not its accessor knows it. */
    private static ObjectNode document(Class<?> type, Content content, int depth) {
        var document = TREES.createObjectNode();
        for (var field :
                depth < 2 ? List.of(type.getDeclaredFields()).reversed() : List.<Field>of()) {
            var property = field.getAnnotation(JsonProperty.class);
            if (property != null) {
                document.set(
                        property.value(),
                        content == Content.NULLS
                                ? null
                                : value(field.getGenericType(), property.value(), content, depth));
            }
        }
        if (content != Content.EMPTY && !type.getSimpleName().startsWith("JSONSchemaProps")) {
            document.putNull("unknownNull")
                    .putObject("unknown")
                    .putNull("z")
                    .putArray("a")
                    .add(1.5)
                    .addNull();
        }
        return document;
    }

    private static JsonNode value(Type type, String name, Content content, int depth) {
        if (type instanceof ParameterizedType container) {
            var arguments = container.getActualTypeArguments();
            JsonNode element =
                    content == Content.NULL_ELEMENTS
                            ? TREES.nullNode()
                            : value(arguments[arguments.length - 1], name, content, depth);
            if (container.getRawType() == List.class) {
                return content == Content.EMPTY
                        ? TREES.createArrayNode()
                        : TREES.createArrayNode().add(element);
            }
            return content == Content.EMPTY
                    ? TREES.createObjectNode()
                    : TREES.createObjectNode().set("z", element).set("a", element);
        }
        boolean first = content == Content.VALUES;
        String json =
                switch (((Class<?>) type).getSimpleName()) {
                    case "String" -> content == Content.EMPTY ? "\"\"" : '"' + name + '"';
                    case "Integer", "Long" -> String.valueOf(name.hashCode());
                    case "Double" -> "0.5";
                    case "Boolean" -> String.valueOf(first);
                    case "Quantity" -> first ? "\"15Mi\"" : "2";
                    case "IntOrString" -> first ? "\"25%\"" : "8080";
                    case "Duration" -> "\"1h2m3s\"";
                    case "MicroTime", "ZonedDateTime" -> "\"2026-01-02T03:04:05.678901Z\"";
                    case "JSONSchemaPropsOrBool" -> first ? "{\"type\":\"string\"}" : "false";
                    case "JSONSchemaPropsOrArray" -> first ? "{\"type\":\"string\"}" : "[{}]";
                    case "JSONSchemaPropsOrStringArray" ->
                            first ? "{\"type\":\"string\"}" : "[\"a\"]";
                    case "Object", "JsonNode" ->
                            first
                                    ? "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"type\":\"t\"}"
                                    : "{\"z\":null,\"a\":[1]}";
                    default -> null;
                };
        return json == null ? document((Class<?>) type, content, depth + 1) : TREES.readTree(json);
    }
}
