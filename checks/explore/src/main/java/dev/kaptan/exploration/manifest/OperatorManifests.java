package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cluster needs for an operator, and the samples to try. Namespaced objects have a
 * namespace.
 *
 * @param namespace the namespace of the operator, and of objects that specify none
 * @param setup the objects that exist before the operator starts
 * @param samples the objects that the scenarios create, edit and delete
 * @param sequence all samples after each of the edits that the user has chosen
 * @param webhooks the webhook configurations, which still point at a Service
 * @param deployment how a cluster would run the operator; null if that is unknown
 */
public record OperatorManifests(
        String namespace,
        List<Manifest> crds,
        List<Manifest> setup,
        List<Manifest> samples,
        List<List<Manifest>> sequence,
        OperatorRoles roles,
        List<Manifest> webhooks,
        @Nullable OperatorDeployment deployment) {

    static final String CRD = "CustomResourceDefinition";

    /** The namespace in the manifests of Kubebuilder, which its kustomization replaces. */
    private static final String PLACEHOLDER = "system";

    /** Unlike {@code default}, this namespace can be deleted. */
    private static final String NAMESPACE = "explore";

    /**
     * The objects of each option.
     *
     * @param then later versions of the samples, and further ones, for each edit
     * @param namespace null for that of the Deployment or the first sample, or else {@code explore}
     */
    public record Sources(
            List<Manifest> crds,
            List<Manifest> setup,
            List<Manifest> samples,
            List<List<Manifest>> then,
            List<Manifest> rbac,
            List<Manifest> webhooks,
            List<Manifest> deployment,
            @Nullable String namespace) {}

    /**
     * Sorts and places the objects. If some samples are custom resources, the others become part of
     * the setup.
     *
     * @throws UserException if an option has no object of its kind, or a kind is unknown
     */
    public static OperatorManifests of(Sources sources) {
        var crds = only(CRD, "--crds", sources.crds());
        var deployment =
                sources.deployment().isEmpty()
                        ? null
                        : OperatorDeployment.among(sources.deployment(), "--deployment");
        var namespace =
                Objects.requireNonNullElseGet(
                        sources.namespace(), () -> namespace(sources, deployment));
        boolean custom =
                sources.samples().stream().anyMatch(each -> definition(crds, each).isPresent());
        var byRole =
                sources.samples().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        each -> !custom || definition(crds, each).isPresent()));
        // kubectl would put a sample without a namespace beside those that name this one.
        var ofSamples =
                sources.namespace() == null
                                && sources.samples().stream()
                                        .anyMatch(each -> each.namespace().equals("default"))
                        ? "default"
                        : namespace;
        var setup = new ArrayList<>(sources.setup());
        setup.addAll(placed(byRole.getOrDefault(false, List.of()), crds, ofSamples));
        // The Pods that the operator creates may need the accounts that it ships.
        Stream.concat(
                        sources.deployment().stream()
                                .filter(each ->
                                        each.kind().matches("Namespace|ConfigMap|Secret|Service")),
                        sources.rbac().stream()
                                .filter(each ->
                                        each.kind().equals("ServiceAccount")
                                                && !each.name().equals("default")))
                .map(each -> each.inNamespace(namespace))
                .forEach(setup::add);
        if (deployment != null) {
            setup.addAll(deployment.requiredSecrets()); // after those that have data
        }
        var samples = placed(byRole.getOrDefault(true, List.of()), crds, ofSamples);
        var account = deployment == null ? "operator" : deployment.account();
        return new OperatorManifests(
                namespace,
                crds,
                placed(setup, crds, namespace),
                samples,
                sequence(
                        samples,
                        sources.then().stream()
                                .map(each -> placed(each, crds, ofSamples))
                                .toList()),
                sources.rbac().isEmpty()
                        ? OperatorRoles.none(account)
                        : OperatorRoles.of(sources.rbac(), namespace, account),
                only(
                        "(Mutating|Validating)WebhookConfiguration",
                        crds.stream().anyMatch(OperatorManifests::converts) ? null : "--webhooks",
                        sources.webhooks()),
                deployment);
    }

    /**
     * An operator that can see only its own namespace, or has none yet, moves to that of the
     * samples.
     */
    private static String namespace(Sources sources, @Nullable OperatorDeployment deployment) {
        var own = Stream.ofNullable(deployment).map(each -> each.manifest().namespace());
        var ofSamples = sources.samples().stream().map(Manifest::namespace);
        boolean confined =
                (deployment != null
                                && (deployment.watchesOwnNamespace()
                                        || deployment.manifest().namespace().equals(PLACEHOLDER)))
                        || (!sources.rbac().isEmpty()
                                && sources.rbac().stream()
                                        .noneMatch(each -> each.kind().equals("ClusterRole")));
        return (confined ? Stream.concat(ofSamples, own) : Stream.concat(own, ofSamples))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(NAMESPACE);
    }

    private static List<List<Manifest>> sequence(
            List<Manifest> samples, List<List<Manifest>> edits) {
        var sequence = new ArrayList<List<Manifest>>();
        for (var edit : edits) {
            var before = sequence.isEmpty() ? samples : sequence.getLast();
            sequence.add(
                    distinct(
                            Stream.concat(
                                    before.stream()
                                            .map(each ->
                                                    Objects.requireNonNullElse(
                                                            each.among(edit), each)),
                                    edit.stream())));
        }
        return sequence;
    }

    /** Returns each object that a scenario creates, once. */
    public List<Manifest> allSamples() {
        return sequence.isEmpty() ? samples : sequence.getLast();
    }

    /** Returns whether the cluster calls the operator, for admission or for conversion. */
    public boolean hasWebhooks() {
        return !webhooks.isEmpty() || crds.stream().anyMatch(OperatorManifests::converts);
    }

    /**
     * Returns whether the samples cannot be created before the operator serves its webhooks.
     * Objects of the storage version need no conversion.
     */
    public boolean needsWebhooks() {
        return !webhooks.isEmpty()
                || allSamples().stream()
                        .anyMatch(sample ->
                                definition(crds, sample)
                                                .filter(OperatorManifests::converts)
                                                .isPresent()
                                        && !versionOf(sample).path("storage").asBoolean(false));
    }

    /** Returns a copy with further CRDs, and with further or replaced objects of the setup. */
    public OperatorManifests adding(List<Manifest> objects) {
        var byKind =
                objects.stream()
                        .collect(Collectors.partitioningBy(each -> each.kind().equals(CRD)));
        return new OperatorManifests(
                namespace,
                Stream.concat(crds.stream(), byKind.getOrDefault(true, List.of()).stream())
                        .toList(),
                Stream.concat(
                                setup.stream().filter(each -> each.among(objects) == null),
                                byKind.getOrDefault(false, List.of()).stream())
                        .toList(),
                samples,
                sequence,
                roles,
                webhooks,
                deployment);
    }

    /** Returns a copy without some samples. There must be no {@link #sequence}. */
    public OperatorManifests without(Set<Manifest> unusable) {
        return new OperatorManifests(
                namespace,
                crds,
                setup,
                samples.stream().filter(each -> !unusable.contains(each)).toList(),
                sequence,
                roles,
                webhooks,
                deployment);
    }

    private static boolean converts(Manifest crd) {
        var spec = crd.object().path("spec");
        return spec.path("conversion").has("webhook") && spec.path("versions").size() > 1;
    }

    /**
     * @param option for the error if there is no such object; null if that is no error
     */
    private static List<Manifest> only(String kinds, @Nullable String option, List<Manifest> all) {
        var found = all.stream().filter(each -> each.kind().matches(kinds)).toList();
        if (option != null && found.isEmpty() && !all.isEmpty()) {
            throw new UserException(option + " has no " + kinds.replaceAll("\\(.*\\)", ""));
        }
        return distinct(found.stream());
    }

    /** Keeps the first of several manifests for one object, such as a sample for each version. */
    static List<Manifest> distinct(Stream<Manifest> manifests) {
        var seen = new HashSet<List<String>>();
        return manifests.filter(each -> seen.add(each.identity())).toList();
    }

    private static List<Manifest> placed(
            List<Manifest> manifests, List<Manifest> crds, String namespace) {
        return distinct(
                manifests.stream()
                        .map(each ->
                                each.named("sample")
                                        .inNamespace(
                                                !isNamespaced(each, crds)
                                                        ? ""
                                                        : each.namespace().isEmpty()
                                                                ? namespace
                                                                : each.namespace())));
    }

    private static boolean isNamespaced(Manifest manifest, List<Manifest> crds) {
        var apiVersion = Json.text(manifest.object(), "apiVersion");
        var builtIn = BuiltInKinds.kinds().byApiVersion(apiVersion, manifest.kind());
        return builtIn != null
                ? builtIn.namespaced()
                : definition(crds, manifest)
                        .map(crd -> Json.text(crd.object(), "spec", "scope").equals("Namespaced"))
                        .orElseThrow(() ->
                                new UserException(
                                        "%s: no matches for kind \"%s\" in version \"%s\"; add its CRD with --crds"
                                                .formatted(
                                                        manifest.source(),
                                                        manifest.kind(),
                                                        apiVersion)));
    }

    static Optional<Manifest> definition(List<Manifest> crds, Manifest resource) {
        return crds.stream()
                .filter(crd ->
                        Json.text(crd.object(), "spec", "group").equals(resource.group())
                                && Json.text(crd.object(), "spec", "names", "kind")
                                        .equals(resource.kind()))
                .findFirst();
    }

    /** Returns the OpenAPI schema of a sample; an empty one if it is not a custom resource. */
    public JsonNode schemaOf(Manifest sample) {
        return Json.at(versionOf(sample), "schema", "openAPIV3Schema") instanceof ObjectNode schema
                ? schema
                : Json.object();
    }

    private JsonNode versionOf(Manifest sample) {
        return definition(crds, sample).stream()
                .flatMap(crd -> Json.objectsAt(crd.object(), "spec", "versions").stream())
                .filter(version ->
                        Json.text(sample.object(), "apiVersion")
                                .endsWith("/" + Json.text(version, "name")))
                .findFirst()
                .orElseGet(Json::object);
    }
}
