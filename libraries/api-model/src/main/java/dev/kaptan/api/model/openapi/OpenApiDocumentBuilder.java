package dev.kaptan.api.model.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.openapi.OpenApiOperation.GroupVersionKind;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Builds the {@code /openapi} documents for a set of kinds. Each document is a list of byte
 * fragments, which the caller can cache separately.
 */
public final class OpenApiDocumentBuilder {

    /**
     * The only definitions that a CRD schema can refer to. Any other {@code $ref} in it is plain
     * data.
     */
    private static final List<String> METADATA =
            List.of(
                    "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta",
                    "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta");

    private final Kinds kinds;
    private final String gitVersion;
    private final Map<String, List<Kind>> byV3Path = new LinkedHashMap<>();

    /**
     * Creates a builder for the given kinds.
     *
     * @param gitVersion shown as the documents' version, for example {@code v1.36.0}
     */
    public OpenApiDocumentBuilder(Kinds kinds, String gitVersion) {
        this.kinds = kinds;
        this.gitVersion = gitVersion;
        for (Kind kind : kinds.all()) {
            byV3Path.computeIfAbsent(
                            v3Path(kind.group(), kind.version()), path -> new ArrayList<>())
                    .add(kind);
        }
    }

    /** Returns the {@code /openapi/v2} JSON document, which covers all kinds. */
    public List<OpenApiFragment> v2() {
        return document(OpenApiDocumentFormat.V2_JSON, kinds.all());
    }

    /**
     * Returns the {@code /openapi/v2} document in protobuf, as gnostic's {@code
     * openapi.v2.Document}.
     */
    public List<OpenApiFragment> v2Protobuf() {
        return document(OpenApiDocumentFormat.V2_PROTOBUF, kinds.all());
    }

    /**
     * Returns the paths below {@code /openapi/v3/}, for example {@code api/v1} and {@code
     * apis/apps/v1}.
     */
    public List<String> v3Paths() {
        var paths = new ArrayList<String>();
        for (String group : kinds.groups()) {
            kinds.versions(group).forEach(version -> paths.add(v3Path(group, version)));
        }
        return paths;
    }

    /**
     * Returns the JSON document for one of {@link #v3Paths}.
     *
     * @throws IllegalArgumentException for any other path
     */
    public List<OpenApiFragment> v3(String path) {
        return document(OpenApiDocumentFormat.V3_JSON, servedBelow(path));
    }

    /**
     * Returns the OpenAPI v3 document for code generators.
     *
     * @param path one of {@link #v3Paths}, or null for all kinds
     */
    public List<OpenApiFragment> forGenerators(@Nullable String path) {
        return document(
                OpenApiDocumentFormat.V3_FOR_GENERATORS,
                path == null ? kinds.all() : servedBelow(path));
    }

    private List<Kind> servedBelow(String path) {
        List<Kind> served = byV3Path.get(path);
        if (served == null) {
            throw new IllegalArgumentException("no kind is served below " + path);
        }
        return served;
    }

    /** Returns whether {@code other} would build the same OpenAPI v3 document for this path. */
    public boolean hasSameV3(String path, OpenApiDocumentBuilder other) {
        return Objects.equals(byV3Path.get(path), other.byV3Path.get(path));
    }

    /**
     * Adds everything that distinguishes one of {@link #v3Paths} within a release of Kaptan to a
     * digest, without building its document.
     */
    public void digestV3(String path, MessageDigest digest) {
        digest.update(gitVersion.getBytes(UTF_8));
        for (Kind kind : byV3Path.getOrDefault(path, List.of())) {
            var served =
                    List.of(
                            kind.apiVersion(),
                            kind.kind(),
                            kind.plural(),
                            kind.listKind(),
                            kind.namespaced(),
                            kind.verbs(),
                            kind.subresources(),
                            kind.returnsDeletedObject(),
                            kind.selectableFields(),
                            kind.definition());
            digest.update(served.toString().getBytes(UTF_8));
            kind.strategy().digestOpenApiSchema(digest);
        }
    }

    private static String v3Path(String group, String version) {
        return ApiGroupNames.path(group, version).substring(1);
    }

    private List<OpenApiFragment> document(OpenApiDocumentFormat format, List<Kind> described) {
        var fragments = new ArrayList<OpenApiFragment>();
        var separator = new OpenApiFragment.SharedFragment(format::separator);
        fragments.add(new OpenApiFragment.SharedFragment(() -> format.start(gitVersion)));
        for (Kind kind : described) {
            if (!kind.plural().isEmpty()) {
                if (fragments.size() > 1) {
                    fragments.add(separator);
                }
                fragments.add(
                        new OpenApiFragment.KindFragment(
                                kind, format + " paths", () -> format.paths(paths(kind))));
            }
        }
        fragments.add(new OpenApiFragment.SharedFragment(format::middle));
        fragments.add(
                new OpenApiFragment.SharedFragment(() -> format.definitions(builtIn(described))));
        Set<String> taken = new HashSet<>();
        for (Kind kind : described) {
            List<String> names = customNames(kind, taken);
            if (!names.isEmpty()) {
                fragments.add(separator);
                fragments.add(
                        new OpenApiFragment.KindFragment(
                                kind, format + " " + names, () -> custom(format, kind, names)));
            }
        }
        fragments.add(new OpenApiFragment.SharedFragment(format::end));
        return fragments;
    }

    /** Returns the built-in definitions that the kinds and their paths refer to. */
    private Map<String, ObjectNode> builtIn(List<Kind> described) {
        Set<String> roots = new HashSet<>();
        for (Kind kind : described) {
            Set<String> referred = new HashSet<>(Set.of(kind.definition()));
            for (PathItem item : paths(kind)) {
                for (OpenApiOperation operation : item.operations()) {
                    referred.add(operation.request());
                    referred.add(operation.response());
                }
            }
            if (isCustom(kind)) {
                ownNames(kind).forEach(referred::remove);
                referred.addAll(METADATA);
            }
            roots.addAll(referred);
        }
        return ReferencedSchemaCollector.of(
                roots, name -> OpenApiDefinitions.openApi(kinds.release(), name));
    }

    /**
     * Returns the names of the definitions that a CRD adds, skipping built-in and already taken
     * names.
     */
    private static List<String> customNames(Kind kind, Set<String> taken) {
        return isCustom(kind)
                ? ownNames(kind).stream()
                        .filter(name -> !OpenApiDefinitions.has(name) && taken.add(name))
                        .toList()
                : List.of();
    }

    private static byte[] custom(OpenApiDocumentFormat format, Kind kind, List<String> names) {
        Map<String, ObjectNode> all = kind.strategy().openApiDefinitions();
        var definitions = new TreeMap<String, ObjectNode>();
        names.forEach(name ->
                definitions.put(name, format.custom(Objects.requireNonNull(all.get(name), name))));
        return format.definitions(definitions);
    }

    private static boolean isCustom(Kind kind) {
        return kind.strategy().customSchema() != null;
    }

    private static List<String> ownNames(Kind kind) {
        return List.of(kind.definition(), kind.definition() + "List");
    }

    private List<PathItem> paths(Kind kind) {
        return kind.plural().isEmpty()
                ? List.of()
                : new OpenApiPathBuilder(kind, this::definition).all();
    }

    private String definition(GroupVersionKind about) {
        Kind kind = kinds.byKind(about.group(), about.version(), about.kind());
        return kind == null ? "" : kind.definition();
    }
}
