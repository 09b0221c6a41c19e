package dev.kaptan.observation.manifest;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.Pluralize;

import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;

/** A kind that the user's cluster has, and of which only the name is known. */
public record AssumedKind(String group, String version, String kind) {

    /** A CRD cannot bring back a removed version of a built-in kind. */
    public boolean isPossible() {
        return group.contains(".")
                && BuiltInKinds.kinds().byApiVersion(group + "/v1", kind) == null;
    }

    /**
     * Returns a CRD that accepts any object. By convention, a kind such as ClusterIssuer has no
     * namespace.
     */
    public ObjectNode crd() {
        var plural = Pluralize.toPlural(kind.toLowerCase(Locale.ROOT));
        var crd =
                Json.object()
                        .put("apiVersion", "apiextensions.k8s.io/v1")
                        .put("kind", "CustomResourceDefinition");
        crd.putObject("metadata")
                .put("name", plural + "." + group)
                .putObject("annotations")
                .put("api-approved.kubernetes.io", "unapproved");
        var spec =
                crd.putObject("spec")
                        .put("group", group)
                        .put("scope", kind.matches("Cluster[A-Z].*") ? "Cluster" : "Namespaced");
        spec.putObject("names").put("kind", kind).put("plural", plural);
        var served =
                spec.putArray("versions")
                        .addObject()
                        .put("name", version)
                        .put("served", true)
                        .put("storage", true);
        Json.ensureObject(served, "subresources", "status");
        Json.ensureObject(served, "schema", "openAPIV3Schema")
                .put("type", "object")
                .put("x-kubernetes-preserve-unknown-fields", true);
        return crd;
    }

    public String describe() {
        return "The kind %s in %s/%s exists, without a schema or a controller."
                .formatted(kind, group, version);
    }
}
