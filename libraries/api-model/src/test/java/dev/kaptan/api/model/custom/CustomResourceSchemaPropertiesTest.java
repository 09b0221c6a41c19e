package dev.kaptan.api.model.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.SplittableRandom;

/** Checks invariants of pruning, defaulting and validation against random schemas and objects. */
class CustomResourceSchemaPropertiesTest {

    private static final int RUNS = 3000;

    private interface Property {
        void check(CustomResourceSchema schema, ObjectNode object, String run);
    }

    private static void forAll(Property property) {
        for (long seed = 0; seed < RUNS; seed++) {
            var random = new RandomSchemas(new SplittableRandom(seed));
            ObjectNode root = Json.object().put("type", "object");
            ObjectNode spec = random.object(3);
            root.putObject("properties").set("spec", spec);
            ObjectNode object =
                    Json.object().put("apiVersion", "t.example.com/v1").put("kind", "X");
            object.putObject("metadata").put("name", "x");
            object.set("spec", random.value(spec));
            String run = "seed " + seed + ": " + object + " of " + root;
            property.check(CustomResourceSchema.of(root, new NoOpRuleCompiler()), object, run);
        }
    }

    @Test
    void pruningAndDefaultingAreIdempotent() {
        forAll((schema, object, run) -> {
            schema.prune(object);
            schema.applyDefaults(object);
            ObjectNode once = object.deepCopy();
            assertThat(schema.prune(object)).as(run).isEmpty();
            assertThat(schema.applyDefaults(object)).as(run).isFalse();
            assertThat(object).as(run).isEqualTo(once);
        });
    }

    @Test
    void aValidObjectRoundTripsUnchanged() {
        int[] accepted = {0};
        forAll((schema, object, run) -> {
            schema.prune(object);
            schema.applyDefaults(object);
            if (schema.check(object, null).causes().isEmpty()) {
                accepted[0]++;
                ObjectNode read = Json.parseObject(Json.bytes(object));
                assertThat(schema.prune(read)).as(run).isEmpty();
                assertThat(schema.applyDefaults(read)).as(run).isFalse();
                assertThat(read).as(run).isEqualTo(object);
                assertThat(schema.check(read, object).causes()).as(run).isEmpty();
            }
        });
        assertThat(accepted[0]).isBetween(RUNS / 10, RUNS * 9 / 10);
    }

    /**
     * An object that was stored under another schema can be written back unchanged, unless it has
     * fields that the schema does not describe.
     */
    @Test
    void anUnchangedObjectIsNeverRejected() {
        forAll((schema, object, run) -> {
            if (!object.toString().contains("{\"unknown\"")) {
                assertThat(schema.check(object, object.deepCopy()).causes()).as(run).isEmpty();
            }
        });
    }
}
