package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates objects of many kinds by making one to three fields of a valid object missing, null,
 * empty, extreme or duplicated. The published OpenAPI schemas define the available fields and their
 * types.
 */
final class ObjectFuzzer {

    /** The most Pods that a template may request; large numbers have their own test case. */
    private static final int MAX_PODS = 3;

    private static final List<String> POD_COUNT_FIELDS =
            List.of("replicas", "minReplicas", "maxReplicas", "parallelism");

    /** An object and the path at which it is created. */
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
    private final List<SeedObject> seeds;
    private int created;

    /**
     * @param loud the client that fetches the server's schemas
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
            seeds =
                    Stream.of(documents)
                            .skip(1)
                            .map(each -> each.replace("TEMPLATE", template).replace("ONCE", once))
                            .map(SeedObject::read)
                            .toList();
        }
    }

    /**
     * Creates objects of each kind in rotation. Each may be rejected but must not cause a server
     * error, and most must be accepted.
     *
     * @return the paths of the created objects
     */
    List<String> create(NoisyTenant loud, int count) throws InterruptedException {
        var objects = Stream.generate(this::next).limit(count).toList();
        var responses =
                NoisyTenant.runConcurrently(
                        count, i -> loud.create(objects.get(i).path(), objects.get(i).json()));
        var accepted = new ArrayList<String>();
        var errors = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            var object = objects.get(i);
            if (responses.get(i).code() == 201) {
                accepted.add(object.path() + "/" + object.name());
            } else if (responses.get(i).code() >= 500
                    && !responses.get(i).text().contains("resource name")) {
                // Upstream, too, returns 500 for a malformed runtimeClassName.

                errors.add(responses.get(i).text() + "\n  for " + object.json());
            }
        }
        assertThat(errors).as("seed " + seed).isEmpty();
        assertThat(accepted).hasSizeGreaterThan(count / 2);
        return accepted;
    }

    private FuzzedObject next() {
        var name = "odd-" + created;
        var kind = seeds.get(created++ % seeds.size());
        var object = kind.object().deepCopy();
        JsonNode schema = schemas.of(object);
        for (int i = random.nextInt(3); i >= 0; i--) {
            mutate(object, schema);
        }
        object.set("apiVersion", kind.object().get("apiVersion"));
        object.set("kind", kind.object().get("kind"));
        if (!(object.get("metadata") instanceof ObjectNode)) {
            object.putObject("metadata");
        }
        ((ObjectNode) object.get("metadata"))
                .put("name", name)
                .remove(List.of("namespace", "resourceVersion", "managedFields"));
        limitPodCounts(object);
        return new FuzzedObject(kind.path(), name, new String(Json.bytes(object), UTF_8));
    }

    /** A DaemonSet creates a Pod on every Node that matches its template. */
    private static void limitPodCounts(JsonNode container) {
        if (container instanceof ObjectNode object) {
            for (String name : POD_COUNT_FIELDS) {
                if (object.path(name).isNumber() && object.path(name).asLong() > MAX_PODS) {
                    object.put(name, MAX_PODS);
                }
            }
            if ("DaemonSet".equals(object.path("kind").asString(""))
                    && object.at("/spec/template/spec") instanceof ObjectNode pod) {
                pod.putObject("nodeSelector").put("kubernetes.io/hostname", "node-1");
            }
        }
        container.values().forEach(ObjectFuzzer::limitPodCounts);
    }

    /** Descends into an object or array and mutates the value that it reaches. */
    private void mutate(JsonNode container, JsonNode schema) {
        if (container instanceof ObjectNode object) {
            var names = schemas.fields(object, schema);
            if (!names.isEmpty()) {
                mutateField(object, names.get(random.nextInt(names.size())), schema);
            }
        } else if (container instanceof ArrayNode array) {
            JsonNode items = schemas.items(schema);
            JsonNode element = array.isEmpty() ? null : array.get(random.nextInt(array.size()));
            if (element == null || !descend(element, items)) {
                array.add(
                        element == null || random.nextBoolean()
                                ? schemas.edgeValue(items)
                                : element.deepCopy());
            }
        }
    }

    private void mutateField(ObjectNode object, String name, JsonNode schema) {
        JsonNode field = schemas.field(schema, name);
        if (object.has(name) && descend(object.get(name), field)) {
            return;
        }
        if (object.has(name) && random.nextInt(4) == 0) {
            object.remove(name);
        } else {
            object.set(name, schemas.edgeValue(field));
        }
    }

    private boolean descend(JsonNode value, JsonNode schema) {
        boolean deeper = value.isContainer() && !value.isEmpty() && random.nextInt(8) > 0;
        if (deeper) {
            mutate(value, schema);
        }
        return deeper;
    }
}
