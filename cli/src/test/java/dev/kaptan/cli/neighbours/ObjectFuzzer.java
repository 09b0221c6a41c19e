package dev.kaptan.cli.neighbours;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Ordinary objects of many kinds in which one to three parts are missing, null, empty, extreme or
 * repeated. What a part may be, and which there are besides those that are set, the published
 * schemas say.
 */
final class ObjectFuzzer {

    /** How many Pods a template may ask for; crowds are a case of their own. */
    private static final int MOST_PODS = 3;

    private static final List<String> NUMBERS_OF_PODS =
            List.of("replicas", "minReplicas", "maxReplicas", "parallelism");

    /** An object and where it is created. */
    private record FuzzedObject(String path, String name, String json) {}

    private record SeedObject(String path, ObjectNode object) {
        static SeedObject read(String document) {
            String path = document.substring(2, document.indexOf('\n'));
            return new SeedObject(path, Yaml.parseObject(document.getBytes(UTF_8)));
        }
    }

    private final long seed;
    private final SplittableRandom random;
    private final SchemaValueGenerator schemas;
    private final List<SeedObject> ordinary;
    private int made;

    /**
     * @param loud asks the server for its schemas
     */
    ObjectFuzzer(long seed, NoisyTenant loud) throws IOException, InterruptedException {
        this.seed = seed;
        random = new SplittableRandom(seed);
        var openApi = loud.send("GET", "/openapi/v2", "application/json", "").text();
        schemas = new SchemaValueGenerator(Json.parseObject(openApi.getBytes(UTF_8)), random);
        try (var file = ObjectFuzzer.class.getResourceAsStream("/neighbours/ordinary.yaml")) {
            var documents = new String(file.readAllBytes(), UTF_8).split("---\n");
            var template = documents[0].strip().replaceFirst("# template\n", "");
            var once = template.replaceFirst("restartPolicy: Always", "restartPolicy: Never");
            ordinary =
                    Stream.of(documents)
                            .skip(1)
                            .map(each -> each.replace("TEMPLATE", template).replace("ONCE", once))
                            .map(SeedObject::read)
                            .toList();
        }
    }

    /**
     * Creates objects of all kinds in turn. Each may be refused, but is no fault of the server, and
     * most are accepted.
     *
     * @return the paths of those that are there now
     */
    List<String> create(NoisyTenant loud, int count) throws InterruptedException {
        var objects = Stream.generate(this::next).limit(count).toList();
        var answers =
                NoisyTenant.many(
                        count, i -> loud.create(objects.get(i).path(), objects.get(i).json()));
        var accepted = new ArrayList<String>();
        var faults = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            var object = objects.get(i);
            if (answers.get(i).code() == 201) {
                accepted.add(object.path() + "/" + object.name());
            } else if (answers.get(i).code() >= 500) {
                faults.add(answers.get(i).text() + "\n  for " + object.json());
            }
        }
        assertThat(faults).as("seed " + seed).isEmpty();
        assertThat(accepted).hasSizeGreaterThan(count / 2);
        return accepted;
    }

    private FuzzedObject next() {
        var name = "odd-" + made;
        var kind = ordinary.get(made++ % ordinary.size());
        var object = kind.object().deepCopy();
        JsonNode schema = schemas.of(object);
        for (int i = random.nextInt(3); i >= 0; i--) {
            spoil(object, schema);
        }
        object.set("apiVersion", kind.object().get("apiVersion"));
        object.set("kind", kind.object().get("kind"));
        if (!(object.get("metadata") instanceof ObjectNode)) {
            object.putObject("metadata");
        }
        ((ObjectNode) object.get("metadata"))
                .put("name", name)
                .remove(List.of("namespace", "resourceVersion", "managedFields"));
        bound(object);
        return new FuzzedObject(kind.path(), name, new String(Json.bytes(object), UTF_8));
    }

    /** A DaemonSet asks for a Pod on each Node that suits its template. */
    private static void bound(JsonNode container) {
        if (container instanceof ObjectNode object) {
            for (String name : NUMBERS_OF_PODS) {
                if (object.path(name).isNumber() && object.path(name).asLong() > MOST_PODS) {
                    object.put(name, MOST_PODS);
                }
            }
            if ("DaemonSet".equals(object.path("kind").asString(""))
                    && object.at("/spec/template/spec") instanceof ObjectNode pod) {
                pod.putObject("nodeSelector").put("kubernetes.io/hostname", "node-1");
            }
        }
        container.values().forEach(ObjectFuzzer::bound);
    }

    /** Walks down from an object or array and spoils what it comes to. */
    private void spoil(JsonNode container, JsonNode schema) {
        if (container instanceof ObjectNode object) {
            var names = schemas.fields(object, schema);
            if (!names.isEmpty()) {
                spoilField(object, names.get(random.nextInt(names.size())), schema);
            }
        } else if (container instanceof ArrayNode array) {
            JsonNode items = schemas.items(schema);
            JsonNode element = array.isEmpty() ? null : array.get(random.nextInt(array.size()));
            if (element == null || !descend(element, items)) {
                array.add(
                        element == null || random.nextBoolean()
                                ? schemas.oddValue(items)
                                : element.deepCopy());
            }
        }
    }

    private void spoilField(ObjectNode object, String name, JsonNode schema) {
        JsonNode field = schemas.field(schema, name);
        if (object.has(name) && descend(object.get(name), field)) {
            return;
        }
        if (object.has(name) && random.nextInt(4) == 0) {
            object.remove(name);
        } else {
            object.set(name, schemas.oddValue(field));
        }
    }

    private boolean descend(JsonNode value, JsonNode schema) {
        boolean deeper = value.isContainer() && !value.isEmpty() && random.nextInt(8) > 0;
        if (deeper) {
            spoil(value, schema);
        }
        return deeper;
    }
}
