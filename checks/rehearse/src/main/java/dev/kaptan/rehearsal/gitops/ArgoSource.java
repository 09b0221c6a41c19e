package dev.kaptan.rehearsal.gitops;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.rehearsal.tool.Charts;
import dev.kaptan.rehearsal.tool.Kustomizations;
import dev.kaptan.rehearsal.tool.SourceTree;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a source of an Application tells Helm and kustomize. */
record ArgoSource(JsonNode application, JsonNode source) {

    /** The tool that renders a source, by the field with its settings. */
    enum Type {
        HELM,
        KUSTOMIZE,
        DIRECTORY
    }

    /** {@code [OLD=]NAME[:TAG][@DIGEST]} */
    private static final Pattern IMAGE =
            Pattern.compile("(?:([^=]+)=)?(.+?)(?::([^:/@]+))?(?:@(.+))?");

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{([^}]*)}|(\\$|\\d|\\w+))");

    /**
     * Returns the type that the settings name, whatever files the directory has.
     *
     * @throws UserException if they name several, or one whose file is missing
     */
    Type type(Path directory) {
        var named =
                Stream.of(Type.values())
                        .filter(each -> source.hasNonNull(each.name().toLowerCase(Locale.ROOT)))
                        .toList();
        var possible = new ArrayList<>(List.of(Type.values()));
        possible.removeIf(each ->
                (each == Type.HELM && !Charts.isChart(directory))
                        || (each == Type.KUSTOMIZE && Kustomizations.fileOf(directory) == null));
        if (named.size() > 1 || !possible.containsAll(named)) {
            throw new UserException(
                    "its source has settings for %s, and files for %s"
                            .formatted(named, possible.getFirst())
                            .toLowerCase(Locale.ROOT));
        }
        return (named.isEmpty() ? possible : named).getFirst();
    }

    /** Replaces Argo CD's variables. Any other is empty, and the commit has a made-up ID. */
    String expand(String text) {
        var variables =
                Map.of(
                        "$", "$",
                        "ARGOCD_APP_NAME", Json.text(application, "metadata", "name"),
                        "ARGOCD_APP_NAMESPACE",
                                Json.text(application, "spec", "destination", "namespace"),
                        "ARGOCD_APP_PROJECT_NAME", Json.text(application, "spec", "project"),
                        "ARGOCD_APP_REVISION", "a".repeat(40),
                        "ARGOCD_APP_REVISION_SHORT", "a".repeat(7),
                        "ARGOCD_APP_REVISION_SHORT_8", "a".repeat(8),
                        "ARGOCD_APP_SOURCE_REPO_URL", Json.text(source, "repoURL"),
                        "ARGOCD_APP_SOURCE_PATH", Json.text(source, "path"),
                        "ARGOCD_APP_SOURCE_TARGET_REVISION", Json.text(source, "targetRevision"));
        return VARIABLE.matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                variables.getOrDefault(
                                        Objects.requireNonNullElse(found.group(1), found.group(2)),
                                        "")));
    }

    /**
     * Returns the names of the values files. That of another source starts with its {@code $ref}.
     *
     * @throws UserException if one is a pattern or a URL
     */
    List<String> valueFiles() {
        var names = new ArrayList<String>();
        for (var name : Json.strings(Json.at(source, "helm", "valueFiles"))) {
            if (name.matches(".*([*?\\[]|://).*")) {
                throw new UserException("a pattern or a URL in valueFiles is not supported");
            }
            int start = name.matches("\\$(?!\\{?ARGOCD_)[^/]+/.*") ? name.indexOf('/') : 0;
            names.add(name.substring(0, start) + expand(name.substring(start)));
        }
        return names;
    }

    /** Returns the options of {@code helm template} that follow the values files. */
    List<String> helmOptions() {
        var options = new ArrayList<String>();
        for (var each : Json.at(source, "helm", "parameters")) {
            var value = expand(Json.text(each, "value"));
            options.add(
                    "--set%s=%s=%s"
                            .formatted(
                                    each.path("forceString").asBoolean(false) ? "-string" : "",
                                    Json.text(each, "name"),
                                    value.startsWith("{") && value.endsWith("}")
                                            ? value
                                            : value.replaceAll("(?<!\\\\),", "\\\\,")));
        }
        if (Json.at(source, "helm", "skipSchemaValidation").asBoolean(false)) {
            options.add("--skip-schema-validation");
        }
        return options;
    }

    /** Returns the changes to the kustomization of a directory. */
    ObjectNode changes(SourceTree tree, Path directory) throws IOException {
        var settings = source.path("kustomize");
        var changes = Json.object();
        Stream.of("namePrefix", "nameSuffix", "namespace", "patches")
                .filter(settings::hasNonNull)
                .forEach(each -> changes.set(each, settings.path(each)));
        for (var each : Json.strings(settings.path("components"))) {
            if (!settings.path("ignoreMissingComponents").asBoolean(false)
                    || Kustomizations.fileOf(tree.resolve(directory, each)) != null) {
                changes.withArrayProperty("components").add(each);
            }
        }
        settings.path("replicas")
                .forEach(each ->
                        changes.withArrayProperty("replicas")
                                .addObject()
                                .put("name", Json.text(each, "name"))
                                .put("count", each.path("count").asInt(0)));
        addMetadata(settings, changes);
        Json.strings(settings.path("images")).forEach(each -> addImage(expand(each), changes));
        return changes;
    }

    private void addMetadata(JsonNode settings, ObjectNode changes) {
        if (!settings.path("commonLabels").isEmpty()) {
            var labels =
                    settings.path("labelWithoutSelector").asBoolean(false)
                            ? changes.putArray("labels")
                                    .addObject()
                                    .put(
                                            "includeTemplates",
                                            settings.path("labelIncludeTemplates").asBoolean(false))
                                    .putObject("pairs")
                            : changes.putObject("commonLabels");
            settings.path("commonLabels")
                    .forEachEntry((key, value) -> labels.put(key, expand(value.asString(""))));
        }
        boolean expands = settings.path("commonAnnotationsEnvsubst").asBoolean(false);
        settings.path("commonAnnotations")
                .forEachEntry((key, value) ->
                        Json.ensureObject(changes, "commonAnnotations")
                                .put(
                                        key,
                                        expands ? expand(value.asString("")) : value.asString("")));
    }

    private static void addImage(String image, ObjectNode changes) {
        var parts = IMAGE.matcher(image);
        if (parts.matches()) {
            changes.withArrayProperty("images")
                    .addObject()
                    .put("name", Objects.requireNonNullElse(parts.group(1), parts.group(2)))
                    .put("newName", parts.group(2))
                    .put("newTag", parts.group(3))
                    .put("digest", parts.group(4));
        }
    }
}
