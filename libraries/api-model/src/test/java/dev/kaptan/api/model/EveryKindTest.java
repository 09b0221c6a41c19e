package dev.kaptan.api.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.BodyFormat;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.patch.StrategicMergePatch;
import dev.kaptan.api.model.protobuf.ProtobufEncoder;
import dev.kaptan.api.model.table.TableConverter;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.stream.Stream;

/** Checks invariants of every kind against seeded random objects. */
class EveryKindTest {

    private static final int SEEDS = 60;

    @Seeded
    @TestFactory
    Stream<DynamicTest> decodesDefaultsValidatesAndPrintsAnyWellTypedObject() {
        return BuiltInKinds.kinds().all().stream()
                .filter(kind -> kind.schema().property("apiVersion") != null)
                .map(kind ->
                        DynamicTest.dynamicTest(
                                kind.apiVersion() + " " + kind.kind(), () -> check(kind)));
    }

    private static void check(Kind kind) {
        for (long seed = 0; seed < Seeds.count(SEEDS); seed++) {
            ObjectNode tree = new RandomObjects(seed).of(kind);
            String place = "%s, seed %d: %s".formatted(kind.kind(), seed, tree);
            ObjectNode object = decoded(kind, Json.bytes(tree));
            assertThat(decoded(kind, Json.bytes(object))).as(place).isEqualTo(object);
            assertThat(Yaml.parse(Yaml.bytes(object))).as(place).isEqualTo(object);
            assertThat(protobufRoundTrip(kind, object))
                    .as(place)
                    .isEqualTo(UpstreamFixtures.normalizeForProtobuf(object));

            ObjectValidation.applyDefaults(kind, object);
            ObjectNode again = object.deepCopy();
            ObjectValidation.applyDefaults(kind, again);
            assertThat(again).as("defaults are set once: " + place).isEqualTo(object);

            assertThat(ObjectValidation.validateCreate(kind, object)).as(place).isNotNull();
            checkNoOpUpdates(kind, object, place);
            checkTable(kind, object, place);
        }
    }

    private static ObjectNode decoded(Kind kind, byte[] body) {
        return ObjectDecoder.decode(kind, body, BodyFormat.JSON, FieldValidation.STRICT).object();
    }

    /** Protobuf cannot represent empty lists and maps. */
    private static JsonNode protobufRoundTrip(Kind kind, ObjectNode object) {
        var form = new ProtobufEncoder(kind.apiVersion(), kind.kind(), kind.definition());
        byte[] written = form.encodeObject(Json.bytes(object));
        return UpstreamFixtures.normalizeForProtobuf(
                ObjectDecoder.decode(kind, written, BodyFormat.PROTOBUF, FieldValidation.STRICT)
                        .object());
    }

    /** Checks that no-op updates change nothing and are allowed for any object. */
    private static void checkNoOpUpdates(Kind kind, ObjectNode object, String place) {
        // The engine sets the creation timestamp of every object beforehand.
        Json.ensureObject(object, "metadata").put("creationTimestamp", "2026-01-01T00:00:00Z");
        kind.strategy().prepareForCreate(object);
        ObjectNode same = object.deepCopy();
        kind.strategy().prepareForUpdate(same, object);
        assertThat(same).as("an update to the same: " + place).isEqualTo(object);
        kind.strategy().prepareForStatusUpdate(same, object);
        assertThat(same).as("a status update to the same: " + place).isEqualTo(object);
        assertThat(MergePatch.apply(object, Json.object())).as(place).isEqualTo(object);
        assertThat(StrategicMergePatch.apply(object, Json.object(), kind.schema()))
                .as(place)
                .isEqualTo(object);
        StorageConversion form = kind.strategy().storageConversion();
        if (form != null) {
            assertThat(form.fromStored(form.toStored(object))).as(place).isEqualTo(object);
        }
    }

    private static void checkTable(Kind kind, ObjectNode object, String place) {
        assertThat(TableConverter.cells(kind, object, Instant.EPOCH).size())
                .as(place)
                .isEqualTo(
                        TableConverter.columnDefinitions(kind).size()
                                + (kind.kind().equals("IPAddress") ? 1 : 0));
        kind.selectableFields().forEach(field -> assertThat(field.valueOf(object)).isNotNull());
        assertThat(kind.strategy().warnings(object, null)).as(place).isNotNull();
    }
}
