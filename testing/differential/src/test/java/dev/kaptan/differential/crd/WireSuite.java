package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.generated.Example;
import dev.kaptan.differential.generated.ExampleSession;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Varies the requests for the namespaced examples as clients other than Go's spell them. Each
 * variant of each operation is recorded once. {@code -Dkaptan.seed} chooses 2,000 further cases.
 */
final class WireSuite implements CrdSuite {
    private static final int RANDOM_CASES = 2000;
    private static final String DRY_RUN = "?dryRun=All";
    private static final String PLACEHOLDER = "@@";

    private static final String PARAMETERS =
            """
            limit= limit=0 limit=-1 limit=1.0 limit=1&limit=x limit=%2B1 limit=99999999999 continue= continue=x
            timeoutSeconds= timeoutSeconds=1.5 timeout= timeout=5 timeout=5s pretty= pretty=True unknown=1 &&
            labelSelector= labelSelector=a%3D labelSelector=a+in+(b) labelSelector=a&labelSelector=! fieldSelector=
            fieldSelector=metadata.name%3D%3Dx resourceVersion= resourceVersion=0 resourceVersion=None resourceVersionMatch=
            watch=False watch=0 watch=FALSE allowWatchBookmarks= allowWatchBookmarks=None sendInitialEvents= sendInitialEvents=false
            dryRun= dryRun=All dryRun=all dryRun=true fieldManager= fieldManager=a+b fieldValidation= fieldValidation=strict
            force= force=True force=False force=1 gracePeriodSeconds= gracePeriodSeconds=0 gracePeriodSeconds=1.0
            gracePeriodSeconds=None propagationPolicy= propagationPolicy=Background propagationPolicy=background
            orphanDependents= orphanDependents=False includeObject= includeObject=x
            """;

    private static final List<String> MEDIA_TYPES =
            List.of(
                    "",
                    "*/*",
                    "application/*",
                    "text/plain",
                    "application/json; charset=utf-8",
                    "APPLICATION/JSON",
                    "application/json;charset=",
                    "application/yaml",
                    "application/json, */*",
                    "application/json;q=0",
                    "text/html,application/json;q=0.9",
                    "application/json;stream=watch",
                    "application/x-www-form-urlencoded",
                    "application/json;as=Table",
                    "application/merge-patch+json; charset=UTF-8");

    private static final List<String> INTEGERS =
            List.of("1.0", "1e0", "\"1\"", "1.5", "true", "-0", "01");
    private static final List<String> TIMES =
            Stream.of(
                            "10:00:00Z",
                            "10:00:00.123Z",
                            "10:00:00.123456Z",
                            "10:00:00.123456789Z",
                            "10:00Z",
                            "10:00:00",
                            "10:00:00.123456+00:00",
                            "10:00:00+0000",
                            "10:00:00+01",
                            "10:00:00z",
                            "10:00:60Z",
                            "10:00:00.Z")
                    .map(time -> "\"2020-01-02T" + time + "\"")
                    .toList();

    private record Variant(String name, UnaryOperator<Request> change) {}

    private final List<Example> stored;
    private final List<Example> examples;

    WireSuite() {
        try {
            stored =
                    Example.servedBy(KubernetesRelease.V1_34).stream()
                            .filter(each -> !each.isCreateOnly())
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        examples =
                stored.stream()
                        .filter(each -> each.collectionPath().contains("/namespaces/"))
                        .toList();
    }

    @Override
    public String name() {
        return "crd wire";
    }

    @Override
    public void prepare(ApiClient server) {
        stored.forEach(example -> new ExampleSession(server, example).store());
    }

    private static Map<String, Request> operations(Example example) {
        var object = example.object();
        var path = example.objectPath();
        var fresh = object.deepCopy();
        fresh.withObject("metadata").put("name", "fresh");
        var operations = new LinkedHashMap<String, Request>();
        operations.put("get", Request.get(path + "?"));
        operations.put("list", Request.get(example.collectionPath() + "?"));
        operations.put("create", Request.post(example.collectionPath() + DRY_RUN, fresh));
        operations.put("update", Request.put(path + DRY_RUN, object));
        operations.put("merge", Request.patch("merge", path + DRY_RUN, object));
        operations.put("strategic", Request.patch("strategic-merge", path + DRY_RUN, object));
        operations.put(
                "apply",
                Request.patch("apply", path + DRY_RUN + "&fieldManager=differential", object));
        operations.put("delete", Request.delete(path + DRY_RUN));
        return operations;
    }

    private static List<Variant> variants() {
        var variants = new ArrayList<Variant>();
        variants.add(path("leading slash", path -> "/" + path));
        variants.add(path("trailing slash", path -> path.replace("?", "/?")));
        variants.add(
                path(
                        "slash before namespaces",
                        path -> path.replace("/namespaces/", "//namespaces/")));
        variants.add(
                path(
                        "slash before the last segment",
                        path -> path.replaceFirst("/([^/]+\\?)", "//$1")));
        variants.add(
                path(
                        "empty namespace",
                        path -> path.replaceFirst("/namespaces/[^/]+", "/namespaces/")));
        variants.add(path("no namespace", path -> path.replaceFirst("/namespaces/[^/]+", "")));
        variants.add(
                path("escaped letter", path -> path.replace("/namespaces/", "/n%61mespaces/")));
        for (var parameter : PARAMETERS.strip().split("\\s+")) {
            variants.add(path("query " + parameter, path -> path + "&" + parameter));
        }
        for (var type : MEDIA_TYPES) {
            variants.add(
                    new Variant(
                            "Accept " + type,
                            base ->
                                    new Request(
                                            base.method(),
                                            base.path(),
                                            base.contentType(),
                                            type,
                                            base.body())));
            variants.add(
                    new Variant(
                            "Content-Type " + type,
                            base ->
                                    new Request(
                                            base.method(),
                                            base.path(),
                                            type,
                                            base.accept(),
                                            base.body())));
        }
        for (var value : List.of("null", "\"\"", "\"Other\"")) {
            variants.add(field("/kind", value));
        }
        for (var value : List.of("null", "\"\"", "\"other/v9\"")) {
            variants.add(field("/apiVersion", value));
        }
        INTEGERS.forEach(value -> variants.add(field("/metadata/generation", value)));
        TIMES.forEach(value -> variants.add(field("/metadata/creationTimestamp", value)));
        return variants;
    }

    private static Variant path(String name, UnaryOperator<String> change) {
        return new Variant(
                name,
                base ->
                        new Request(
                                base.method(),
                                change.apply(base.path()),
                                base.contentType(),
                                base.accept(),
                                base.body()));
    }

    /** Writes a value as it is spelled. */
    private static Variant field(String pointer, String spelling) {
        return new Variant(
                pointer + " " + spelling,
                base -> {
                    if (base.body().isEmpty()) {
                        return base;
                    }
                    var body = (ObjectNode) Json.parse(base.body());
                    int last = pointer.lastIndexOf('/');
                    (last == 0 ? body : body.withObject(pointer.substring(0, last)))
                            .put(pointer.substring(last + 1), PLACEHOLDER);
                    var text = body.toString().replace('"' + PLACEHOLDER + '"', spelling);
                    return new Request(
                            base.method(), base.path(), base.contentType(), base.accept(), text);
                });
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new LinkedHashMap<String, CrdCase>();
        var variants = variants();
        var operations = List.copyOf(operations(examples.getFirst()).keySet());
        for (var variant : variants) {
            for (var operation : operations) {
                var example =
                        examples.get(
                                Math.floorMod(
                                        (variant.name() + operation).hashCode(), examples.size()));
                add(cases, example, operation, variant, true);
            }
        }
        var lease =
                examples.stream()
                        .filter(each -> each.kind().equals("Lease"))
                        .findFirst()
                        .orElseThrow();
        TIMES.forEach(time ->
                List.of("create", "strategic", "apply")
                        .forEach(operation ->
                                add(
                                        cases,
                                        lease,
                                        operation,
                                        field("/spec/renewTime", time),
                                        true)));
        // Each kind decides whether an update needs a resourceVersion.
        stored.forEach(example ->
                add(cases, example, "update", field("/metadata/resourceVersion", "null"), true));
        var random = new Random(Long.getLong("kaptan.seed", 1));
        for (int total = cases.size() + RANDOM_CASES; cases.size() < total; ) {
            add(
                    cases,
                    examples.get(random.nextInt(examples.size())),
                    operations.get(random.nextInt(operations.size())),
                    variants.get(random.nextInt(variants.size())),
                    false);
        }
        return List.copyOf(cases.values());
    }

    private static void add(
            Map<String, CrdCase> cases,
            Example example,
            String operation,
            Variant variant,
            boolean recorded) {
        var base = operations(example).get(operation);
        var request = variant.change().apply(base);
        var name = "%s %s: %s".formatted(operation, example.name(), variant.name());
        if (!request.equals(base)) {
            cases.putIfAbsent(
                    name,
                    new CrdCase(
                            name,
                            request,
                            response -> Json.object().put("code", response.code()),
                            recorded));
        }
    }
}
