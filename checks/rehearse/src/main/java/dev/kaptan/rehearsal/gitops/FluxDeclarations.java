package dev.kaptan.rehearsal.gitops;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.ChartCopy;
import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.Kustomizations;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.SyncPolicy;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads Flux's Kustomizations and HelmReleases, by the rules of their controllers. */
final class FluxDeclarations {

    private static final String KUSTOMIZATION_FIELDS =
            "path sourceRef patches images components namePrefix nameSuffix targetNamespace"
                + " postBuild prune force deletionPolicy decryption interval retryInterval timeout"
                + " wait dependsOn healthChecks healthCheckExprs suspend";
    private static final String RELEASE_FIELDS =
            "chart chartRef releaseName targetNamespace storageNamespace values valuesFrom"
                + " postRenderers install upgrade rollback uninstall test driftDetection interval"
                + " timeout dependsOn maxHistory suspend";

    /** The places of YAML files that a source leaves out, unless it has patterns of its own. */
    private static final String IGNORED =
            ".github/ .circleci/ .travis.yml .gitlab-ci.yml appveyor.yml .drone.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml"
                    .replace(' ', '\n');

    private static final int MAX_NAME_LENGTH = 53;
    private static final int NAME_HASH_LENGTH = 12;

    private final Repository repository;
    private final String scope;
    private final ObjectRef ref;
    private final JsonNode spec;
    private final String namespace;
    private final Map<String, String> assumed = new LinkedHashMap<>();

    FluxDeclarations(Repository repository, String scope, ObjectNode object) {
        this.repository = repository;
        this.scope = scope;
        ref = ObjectRef.of(object);
        spec = object.path("spec");
        namespace = ref.namespace().isEmpty() ? "default" : ref.namespace();
    }

    private JsonNode find(JsonNode reference, String defaultNamespace) {
        var found =
                repository.find(
                        scope,
                        Json.text(reference, "kind"),
                        reference.path("namespace").asString(defaultNamespace),
                        Json.text(reference, "name"));
        return found == null ? MissingNode.getInstance() : found;
    }

    /**
     * Flux's own source is often not in the repository, or is an artifact that is built from it.
     */
    private boolean isOwn(JsonNode source, String path) throws IOException {
        boolean git = Json.text(source, "kind").equals("GitRepository");
        var pin = Json.at(source, "spec", "ref");
        return !(git && (pin.has("tag") || pin.has("semver")))
                && repository.isOwn(
                        Json.text(source, "spec", "url"), git ? revisionOf(source) : "", path);
    }

    private static String identity(JsonNode user, JsonNode source) {
        return Json.text(user, "sourceRef", "name")
                + Json.text(source, "spec", "url")
                + Json.at(source, "spec", "ref");
    }

    private static String revisionOf(JsonNode source) {
        return Stream.of("commit", "name", "tag", "branch")
                .map(each -> Json.text(source, "spec", "ref", each))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("master");
    }

    private static SourceTree fetch(JsonNode source, Tools tools)
            throws IOException, InterruptedException {
        if (!Json.text(source, "kind").equals("GitRepository")
                || Json.at(source, "spec", "ref").has("semver")) {
            throw new UserException(
                    "its source %s is not supported".formatted(ObjectRef.of(source)));
        }
        return SourceTree.fetch(Json.text(source, "spec", "url"), revisionOf(source), tools);
    }

    Declaration kustomization(Tools finding) throws IOException, InterruptedException {
        var source = find(spec.path("sourceRef"), namespace);
        var path = Json.text(spec, "path");
        boolean own = isOwn(source, path);
        var packed = own ? packed(repository.tree(), source, path, finding) : null;
        var overlay = Json.object();
        Stream.of("patches", "images", "components", "namePrefix", "nameSuffix")
                .filter(spec::hasNonNull)
                .forEach(each -> overlay.set(each, spec.path(each)));
        if (spec.hasNonNull("targetNamespace")) {
            overlay.set("namespace", spec.path("targetNamespace"));
        }
        var variables = variables();
        boolean guessed = !assumed.isEmpty();
        boolean always = Json.text(spec, "postBuild", "substituteStrategy").equals("Always");
        var policy =
                new SyncPolicy.Flux(
                        spec.path("prune").asBoolean(false), spec.path("force").asBoolean(false));
        var deletion = spec.path("deletionPolicy").asString("MirrorPrune");
        var fixed =
                Declaration.fixed(spec, KUSTOMIZATION_FIELDS, own ? identity(spec, source) : null);
        fixed.put("provider that decrypts its Secrets", Json.text(spec, "decryption", "provider"));
        return new Declaration(
                new Release.Target(
                        ref.kind() + "/" + namespace + "/" + ref.name(),
                        "app",
                        spec.path("targetNamespace").asString("default")),
                List.of(overlay, policy, variables, always, path, own ? "" : source.path("spec")),
                own ? Set.of(repository.resolve(path)) : Set.of(),
                packed != null ? inputs(packed, path, overlay) : Set.of(),
                assumed,
                fixed,
                (tools, version) -> {
                    var tree =
                            packed != null
                                    ? packed
                                    : packed(fetch(source, tools), source, path, tools);
                    var directory = Repository.resolve(tree, path);
                    var label = tree.nameOf(directory);
                    var manifests = new ArrayList<Manifest>();
                    for (var text :
                            ManifestDocuments.split(
                                    Kustomizations.build(tree, directory, overlay, tools))) {
                        boolean literal =
                                (variables.isEmpty() && !guessed && !always)
                                        || text.matches(
                                                "(?s).*\\n"
                                                    + "    kustomize.toolkit.fluxcd.io/substitute:"
                                                    + " disabled\\n.*");
                        manifests.addAll(
                                ManifestDocuments.parse(
                                        label,
                                        literal
                                                ? text
                                                : FluxVariables.substitute(
                                                        text, variables, guessed)));
                    }
                    return new Version.Synced(label, manifests, policy, null);
                },
                isSuspended()
                                || deletion.equals("Orphan")
                                || (deletion.equals("MirrorPrune") && !policy.prune())
                        ? null
                        : new Version.Synced(
                                "its removal", List.of(), new SyncPolicy.Flux(true, false), null));
    }

    /** Flux deletes nothing for an object that is suspended. */
    private boolean isSuspended() {
        return spec.path("suspend").asBoolean(false);
    }

    private Set<Path> inputs(SourceTree packed, String path, ObjectNode overlay)
            throws IOException {
        var inputs =
                new TreeSet<>(Kustomizations.inputs(packed, repository.resolve(path), overlay));
        repository.files().stream()
                .filter(file ->
                        file.endsWith(".sourceignore")
                                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                .forEach(inputs::add);
        return inputs;
    }

    /** A kustomization names its files, so what the source ignores matters only without one. */
    private static SourceTree packed(SourceTree tree, JsonNode source, String path, Tools tools)
            throws IOException, InterruptedException {
        return Kustomizations.fileOf(Repository.resolve(tree, path)) != null
                ? tree
                : tree.ignoring(Json.at(source, "spec", "ignore").asString(IGNORED), tools);
    }

    private Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        for (var reference : Json.at(spec, "postBuild", "substituteFrom")) {
            variables.putAll(dataOf(reference, "The variables of %s have made-up values."));
        }
        Json.at(spec, "postBuild", "substitute")
                .forEachEntry((name, value) -> variables.put(name, value.asString("")));
        return variables;
    }

    /**
     * Returns the data of a ConfigMap or Secret; none if it is encrypted, or not in the repository.
     */
    private Map<String, String> dataOf(JsonNode reference, String assumption) {
        var object = find(reference, namespace);
        var data = new HashMap<String, String>();
        if (object.has("sops")
                || (object.isMissingNode() && !reference.path("optional").asBoolean(false))) {
            assumed.put(
                    assumption.formatted(
                            Json.text(reference, "kind") + "/" + Json.text(reference, "name")),
                    Sha256.hex(object.toString()));
            return data;
        }
        boolean encoded = Json.text(object, "kind").equals("Secret");
        object.path("data")
                .forEachEntry((key, value) ->
                        data.put(
                                key,
                                encoded
                                        ? new String(
                                                Base64.getMimeDecoder().decode(value.asString("")),
                                                UTF_8)
                                        : value.asString("")));
        object.path("stringData").forEachEntry((key, value) -> data.put(key, value.asString("")));
        if (encoded) {
            repository.addSecrets(data.values());
        }
        return data;
    }

    Declaration helmRelease() throws IOException {
        var targetNamespace = Json.text(spec, "targetNamespace");
        var name =
                shortened(
                        spec.path("releaseName")
                                .asString(
                                        targetNamespace.isEmpty()
                                                ? ref.name()
                                                : targetNamespace + "-" + ref.name()));
        var where = targetNamespace.isEmpty() ? namespace : targetNamespace;
        var referenced = find(spec.path("chartRef"), namespace);
        boolean artifact = Json.text(spec, "chartRef", "kind").equals("OCIRepository");
        var chart = spec.has("chartRef") ? referenced.path("spec") : Json.at(spec, "chart", "spec");
        var source =
                artifact
                        ? referenced
                        : find(
                                chart.path("sourceRef"),
                                referenced.path("metadata").path("namespace").asString(namespace));
        var path = Json.text(chart, "chart");
        var sourceKind = artifact ? "OCIRepository" : Json.text(chart, "sourceRef", "kind");
        boolean inTree = sourceKind.matches("GitRepository|Bucket");
        boolean own = inTree && isOwn(source, path);
        var valuesFiles = Json.strings(chart.path("valuesFiles"));
        var files = new TreeSet<Path>();
        if (own) {
            files.addAll(Charts.files(repository.tree(), repository.resolve(path)));
            for (var each : valuesFiles) {
                files.addAll(repository.tree().files(repository.resolve(each)));
            }
        }
        var assignments = new ArrayList<String>();
        var values = values(assignments);
        if (!spec.path("postRenderers").isEmpty()) {
            assumed.put(
                    "Its postRenderers change nothing that matters.",
                    Sha256.hex(spec.path("postRenderers").toString()));
        }
        var fixed = Declaration.fixed(spec, RELEASE_FIELDS, own ? identity(chart, source) : null);
        if (sourceKind.equals("HelmRepository")) {
            fixed.put("chart's name, for which Flux uninstalls the release first", path);
        }
        return new Declaration(
                new Release.Target(
                        "helm/%s/%s/%s"
                                .formatted(
                                        spec.path("storageNamespace").asString(namespace),
                                        where,
                                        name),
                        name,
                        where),
                List.of(
                        chart,
                        own ? "" : source.path("spec"),
                        values,
                        assignments,
                        spec.path("upgrade")),
                Set.of(),
                files,
                assumed,
                fixed,
                (tools, version) -> {
                    var charts = new Charts(tools);
                    var tree = !inTree ? null : own ? repository.tree() : fetch(source, tools);
                    var local =
                            tree == null
                                    ? pull(charts, source, chart, artifact)
                                    : Repository.resolve(tree, path);
                    if (tree != null) {
                        Charts.files(tree, local);
                        local = charts.complete(tree, local, local);
                    } else if (!valuesFiles.isEmpty()) {
                        local = charts.unpack(local);
                        tree = new SourceTree(local);
                    }
                    if (!valuesFiles.isEmpty()) {
                        local =
                                ChartCopy.withDefaults(
                                        local,
                                        defaults(Objects.requireNonNull(tree), chart),
                                        tools);
                    }
                    var options = new ArrayList<String>();
                    options.add("--values=" + tools.write(List.of(values)));
                    options.addAll(assignments);
                    return withUpgradeSettings(
                            charts.load(
                                    (path + " " + Json.text(chart, "version")).strip()
                                            + (artifact ? "the chart" : ""),
                                    local,
                                    options),
                            tools);
                },
                isSuspended()
                                || Json.text(spec, "uninstall", "deletionPropagation")
                                        .equals("orphan")
                        ? null
                        : new Version.Uninstalled("its removal"));
    }

    /** Returns the chart's default values: {@code valuesFiles} replace its {@code values.yaml}. */
    private static JsonNode defaults(SourceTree tree, JsonNode chart) throws IOException {
        JsonNode merged = Json.object();
        for (var name : Json.strings(chart.path("valuesFiles"))) {
            var file = Repository.resolve(tree, name);
            if (Files.exists(file)) {
                merged =
                        Charts.merge(
                                merged, Charts.values(FileLimit.MANIFEST.readString(file), name));
            } else if (!chart.path("ignoreMissingValuesFiles").asBoolean(false)) {
                throw new UserException("the values file %s does not exist".formatted(name));
            }
        }
        return merged;
    }

    private static String shortened(String name) {
        return name.length() <= MAX_NAME_LENGTH
                ? name
                : name.substring(0, MAX_NAME_LENGTH - NAME_HASH_LENGTH - 1)
                        + "-"
                        + Sha256.hex(name).substring(0, NAME_HASH_LENGTH);
    }

    private static Path pull(Charts charts, JsonNode source, JsonNode chart, boolean artifact)
            throws IOException, InterruptedException {
        if (source.isMissingNode()) {
            throw new UserException("the source of its chart is not in the repository");
        }
        var url = Json.text(source, "spec", "url");
        var options =
                Json.at(source, "spec", "insecure").asBoolean(false)
                        ? List.of("--plain-http")
                        : List.<String>of();
        if (!artifact) {
            return charts.pull(
                    url, Json.text(chart, "chart"), Json.text(chart, "version"), options);
        }
        var pin = chart.path("ref");
        return pin.has("digest")
                ? charts.pull(url + "@" + Json.text(pin, "digest"), "", "", options)
                : charts.pull(
                        url,
                        "",
                        Json.text(pin, pin.has("semver") ? "semver" : "tag")
                                .replaceFirst("^latest$", ""),
                        options);
    }

    /** Inline values override those of references, except the ones with a target path. */
    private JsonNode values(List<String> assignments) {
        JsonNode values = Json.object();
        for (var reference : spec.path("valuesFrom")) {
            var data = dataOf(reference, "The values of %s change nothing that matters.");
            var key = reference.path("valuesKey").asString("values.yaml");
            var source = Json.text(reference, "kind") + "/" + Json.text(reference, "name");
            var text = data.get(key);
            if (text == null && !data.isEmpty()) {
                throw new UserException("%s has no key %s".formatted(source, key));
            }
            if (reference.has("targetPath")) {
                assignments.add(
                        FluxVariables.assignment(reference, text == null ? "unknown" : text));
            } else if (text != null) {
                var more = Charts.values(text, source);
                if (Json.text(reference, "kind").equals("Secret")) {
                    repository.addSecrets(strings(more).toList());
                }
                values = Charts.merge(values, more);
            }
        }
        return spec.path("values").isObject() ? Charts.merge(values, spec.path("values")) : values;
    }

    private static Stream<String> strings(JsonNode node) {
        return node.isString()
                ? Stream.of(node.asString())
                : node.valueStream().flatMap(FluxDeclarations::strings);
    }

    /** Leaves out the options that the user's Helm lacks. */
    private Version.Chart withUpgradeSettings(Version.Chart chart, Tools tools)
            throws IOException, InterruptedException {
        var upgrade = spec.path("upgrade");
        var help = tools.helmHelp();
        boolean serverSide =
                help.contains("--server-side")
                        && !Json.text(upgrade, "serverSideApply").equals("disabled")
                        && Json.at(spec, "install", "serverSideApply").asBoolean(true);
        var options = new ArrayList<String>();
        Map.of(
                        "--take-ownership",
                        !upgrade.path("disableTakeOwnership").asBoolean(false),
                        "--force-conflicts",
                        serverSide,
                        "--server-side=false",
                        !serverSide,
                        help.contains("--force-replace") ? "--force-replace" : "--force",
                        !serverSide && upgrade.path("force").asBoolean(false),
                        "--no-hooks",
                        upgrade.path("disableHooks").asBoolean(false),
                        upgrade.path("preserveValues").asBoolean(false)
                                ? "--reuse-values"
                                : "--reset-values",
                        true,
                        "--disable-openapi-validation",
                        upgrade.path("disableOpenAPIValidation").asBoolean(false),
                        "--skip-schema-validation",
                        upgrade.path("disableSchemaValidation").asBoolean(false))
                .forEach((option, wanted) -> {
                    if (wanted && help.contains(option.replaceFirst("=.*", ""))) {
                        options.add(option);
                    }
                });
        var crds =
                switch (Json.text(upgrade, "crds")) {
                    case "CreateReplace" -> Version.CrdPolicy.REPLACE;
                    case "Skip" -> Version.CrdPolicy.SKIP;
                    default -> Version.CrdPolicy.CREATE;
                };
        return new Version.Chart(
                chart.label(), chart.path(), chart.values(), chart.crds(), options, crds);
    }
}
