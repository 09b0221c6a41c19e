package dev.kaptan.client.manifest;

import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** One object in a manifest file, with the source positions of its fields. */
public final class ManifestObject {

    /** Matches the server's errors for unknown fields, in updates and in server-side apply. */
    private static final Pattern UNKNOWN =
            Pattern.compile(
                    "(?:unknown|duplicate) field \"([^\"]+)\"|\\.(\\S+): field not declared in"
                            + " schema");

    /** fabric8's error messages for a kind that the server does not serve. */
    private static final List<String> NO_SUCH_KIND =
            List.of(
                    "Could not find a registered handler for item",
                    "Could not find the metadata for the given apiVersion");

    private final FieldLineLocator source;
    private final ObjectNode json;
    private final GenericKubernetesResource object;

    ManifestObject(FieldLineLocator source, ObjectNode json, GenericKubernetesResource object) {
        this.source = source;
        this.json = json;
        this.object = object;
    }

    /** Returns the object as kubectl would send it. */
    public ObjectNode json() {
        return json;
    }

    /** Returns the object that {@link #apply} and {@link #createOrReplace} send. */
    public GenericKubernetesResource object() {
        return object;
    }

    /** Returns a source of this object that takes a tenth of its memory. */
    public Supplier<ManifestObject> compact() {
        var location = source;
        var bytes = Json.bytes(json);
        return () -> {
            var fields = Json.parseObject(bytes);
            return new ManifestObject(location, fields, ManifestParser.read(location, fields));
        };
    }

    /**
     * Sends a server-side apply that wins all conflicts. Waits until a CRD is established.
     *
     * @param namespace applies if the object specifies none
     * @throws ManifestException if the server rejects it or does not respond
     */
    public void apply(KubernetesClient client, String namespace, String fieldManager) {
        write(
                client,
                namespace,
                target -> target.fieldManager(fieldManager).forceConflicts().serverSideApply());
    }

    /** Like {@link #apply}, but replaces an existing object whole, and allows a generated name. */
    public void createOrReplace(KubernetesClient client, String namespace) {
        write(client, namespace, target -> target.createOr(NonDeletingOperation::update));
    }

    private void write(
            KubernetesClient client,
            String namespace,
            Consumer<NonDeletingOperation<GenericKubernetesResource>> request) {
        try {
            request.accept(
                    client.resource(object)
                            .inNamespace(
                                    Objects.requireNonNullElse(
                                            object.getMetadata().getNamespace(), namespace))
                            .fieldValidation(Validation.STRICT));
            CrdEstablishedWaiter.awaitEstablished(client, object);
        } catch (KubernetesClientException rejection) {
            throw new ManifestException(explanation(rejection), rejection);
        }
    }

    /** Returns an exception for a field that failed client-side validation. */
    public ManifestException invalidField(String field, String message) {
        return new ManifestException(location(field) + message);
    }

    private String explanation(KubernetesClientException rejection) {
        var status = rejection.getStatus();
        if (status == null || status.getMessage() == null) {
            return location("") + withoutStatus(rejection);
        }
        var details = status.getDetails();
        var causes = details == null ? List.<StatusCause>of() : details.getCauses();
        var named = causes.stream().filter(cause -> cause.getField() != null).toList();
        if (named.isEmpty()) {
            return location(unknownField(status.getMessage())) + status.getMessage();
        }
        return String.join(
                "\n",
                named.stream()
                        .map(cause ->
                                location(cause.getField())
                                        + cause.getField()
                                        + ": "
                                        + cause.getMessage())
                        .toList());
    }

    private String withoutStatus(KubernetesClientException rejection) {
        return isUnknownKind(rejection)
                ? "no matches for kind \"%s\" in version \"%s\""
                        .formatted(object.getKind(), object.getApiVersion())
                : String.valueOf(rejection.getMessage());
    }

    /** Returns whether the request failed because the server does not know the object's kind. */
    private static boolean isUnknownKind(KubernetesClientException rejection) {
        var message = String.valueOf(rejection.getMessage());
        return NO_SUCH_KIND.stream().anyMatch(message::startsWith);
    }

    /** Returns the unknown field that the message names, or an empty string. */
    private static String unknownField(String message) {
        var found = UNKNOWN.matcher(message);
        if (!found.find()) {
            return "";
        }
        return found.group(1) == null ? found.group(2) : found.group(1);
    }

    private String location(String field) {
        return source.location(field);
    }
}
