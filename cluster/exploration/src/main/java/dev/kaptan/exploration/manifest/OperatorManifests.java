package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.manifest.ManifestException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cluster needs for an operator, and the samples to try. Namespaced objects have a
 * namespace.
 *
 * @param namespace the namespace of the operator, and of objects that specify none
 * @param setup the objects that exist before the operator starts
 * @param samples the objects that the scenarios create, edit and delete
 * @param webhooks the webhook configurations, which still point at a Service
 */
public record OperatorManifests(
        String namespace,
        List<Manifest> crds,
        List<Manifest> setup,
        List<Manifest> samples,
        OperatorRoles roles,
        List<Manifest> webhooks) {

    static final String CRD = "CustomResourceDefinition";

    /** Unlike {@code default}, this namespace can be deleted. */
    private static final String NAMESPACE = "explore";

    /**
     * The files and directories of each option.
     *
     * @param namespace null for that of the first sample, or else {@code explore}
     */
    public record Sources(
            List<Path> crds,
            List<Path> setup,
            List<Path> samples,
            List<Path> rbac,
            List<Path> webhooks,
            @Nullable String namespace) {}

    /**
     * Reads all files. If some samples are custom resources, the others become part of the setup.
     *
     * @throws IllegalArgumentException if an option has no object of its kind, or a kind is unknown
     * @throws ManifestException if a file is malformed
     */
    public static OperatorManifests read(Sources sources) throws IOException {
        var crds = only(CRD, "--crds", sources.crds());
        var applied = ManifestFiles.read(sources.samples());
        if (applied.isEmpty() && !sources.samples().isEmpty()) {
            throw new IllegalArgumentException("--apply has no objects");
        }
        var namespace =
                Objects.requireNonNullElse(
                        sources.namespace(),
                        applied.stream()
                                .map(Manifest::namespace)
                                .filter(each -> !each.isEmpty())
                                .findFirst()
                                .orElse(NAMESPACE));
        boolean custom = applied.stream().anyMatch(each -> definition(crds, each).isPresent());
        var byRole =
                applied.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each -> !custom || definition(crds, each).isPresent()));
        var setup = new ArrayList<>(ManifestFiles.read(sources.setup()));
        setup.addAll(byRole.getOrDefault(false, List.of()));
        return new OperatorManifests(
                namespace,
                crds,
                placed(setup, crds, namespace),
                placed(byRole.getOrDefault(true, List.of()), crds, namespace),
                sources.rbac().isEmpty()
                        ? OperatorRoles.NONE
                        : OperatorRoles.of(ManifestFiles.read(sources.rbac()), namespace),
                only(
                        "(Mutating|Validating)WebhookConfiguration",
                        crds.stream().anyMatch(OperatorManifests::converts) ? null : "--webhooks",
                        sources.webhooks()));
    }

    /** Returns whether the cluster calls the operator, for admission or for conversion. */
    public boolean hasWebhooks() {
        return !webhooks.isEmpty() || crds.stream().anyMatch(OperatorManifests::converts);
    }

    private static boolean converts(Manifest crd) {
        var spec = crd.object().path("spec");
        return spec.path("conversion").has("webhook") && spec.path("versions").size() > 1;
    }

    /**
     * @param option for the error if there is no such object; null if that is no error
     */
    private static List<Manifest> only(String kinds, @Nullable String option, List<Path> paths)
            throws IOException {
        var found =
                ManifestFiles.read(paths).stream()
                        .filter(each -> each.kind().matches(kinds))
                        .toList();
        if (option != null && found.isEmpty() && !paths.isEmpty()) {
            throw new IllegalArgumentException(
                    option + " has no " + kinds.replaceAll("\\(.*\\)", ""));
        }
        return distinct(found.stream());
    }

    /** Keeps the first of several manifests for one object, such as a sample for each version. */
    static List<Manifest> distinct(Stream<Manifest> manifests) {
        var seen = new HashSet<List<String>>();
        return manifests
                .filter(each ->
                        seen.add(List.of(each.group(), each.kind(), each.namespace(), each.name())))
                .toList();
    }

    private static List<Manifest> placed(
            List<Manifest> manifests, List<Manifest> crds, String namespace) {
        return distinct(
                manifests.stream()
                        .map(each ->
                                inNamespace(
                                        named(each),
                                        !isNamespaced(each, crds)
                                                ? ""
                                                : each.namespace().isEmpty()
                                                        ? namespace
                                                        : each.namespace())));
    }

    /** The scenarios need to know the name. */
    private static Manifest named(Manifest manifest) {
        return !manifest.name().isEmpty()
                ? manifest
                : manifest.with(object ->
                        Json.ensureObject(object, "metadata")
                                .put(
                                        "name",
                                        Json.text(object, "metadata", "generateName") + "sample")
                                .remove("generateName"));
    }

    static Manifest inNamespace(Manifest manifest, String namespace) {
        return manifest.with(object -> {
            var metadata = Json.ensureObject(object, "metadata").put("namespace", namespace);
            if (namespace.isEmpty()) {
                metadata.remove("namespace");
            }
        });
    }

    private static boolean isNamespaced(Manifest manifest, List<Manifest> crds) {
        var apiVersion = Json.text(manifest.object(), "apiVersion");
        var builtIn = BuiltInKinds.kinds().byApiVersion(apiVersion, manifest.kind());
        return builtIn != null
                ? builtIn.namespaced()
                : definition(crds, manifest)
                        .map(crd -> Json.text(crd.object(), "spec", "scope").equals("Namespaced"))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "%s: no matches for kind \"%s\" in version \"%s\"; add its CRD with --crds"
                                                .formatted(
                                                        manifest.file(),
                                                        manifest.kind(),
                                                        apiVersion)));
    }

    private static Optional<Manifest> definition(List<Manifest> crds, Manifest resource) {
        return crds.stream()
                .filter(crd ->
                        Json.text(crd.object(), "spec", "group").equals(resource.group())
                                && Json.text(crd.object(), "spec", "names", "kind")
                                        .equals(resource.kind()))
                .findFirst();
    }

    /** Returns the OpenAPI schema of a sample; an empty one if it is not a custom resource. */
    public JsonNode schemaOf(Manifest sample) {
        return definition(crds, sample).stream()
                .flatMap(crd -> Json.objectsAt(crd.object(), "spec", "versions").stream())
                .filter(version ->
                        Json.text(sample.object(), "apiVersion")
                                .endsWith("/" + Json.text(version, "name")))
                .map(version -> Json.at(version, "schema", "openAPIV3Schema"))
                .findFirst()
                .orElseGet(Json::object);
    }
}
