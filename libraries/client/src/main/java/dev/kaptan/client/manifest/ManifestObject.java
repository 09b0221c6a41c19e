package dev.kaptan.client.manifest;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.snakeyaml.engine.v2.nodes.Node;

import java.util.List;
import java.util.regex.Pattern;

/** One object of a file, and where its fields stand. */
public final class ManifestObject {

    /** How the server names fields that it does not know, in updates and when it applies. */
    private static final Pattern UNKNOWN =
            Pattern.compile(
                    "(?:unknown|duplicate) field \"([^\"]+)\"|\\.(\\S+): field not declared in"
                            + " schema");

    /** How the client says that the server has no such kind. */
    private static final List<String> NO_SUCH_KIND =
            List.of(
                    "Could not find a registered handler for item",
                    "Could not find the metadata for the given apiVersion");

    private final String file;
    private final Node node;
    private final GenericKubernetesResource object;

    ManifestObject(String file, Node node, GenericKubernetesResource object) {
        this.file = file;
        this.node = node;
        this.object = object;
    }

    public GenericKubernetesResource object() {
        return object;
    }

    /** A mistake that the server need not be asked about. */
    public ManifestException wrong(String field, String message) {
        return new ManifestException(place(field) + message);
    }

    /** A refusal by the server, with one line for each mistake that it named. */
    public ManifestException refused(KubernetesClientException refusal) {
        return new ManifestException(explanation(refusal), refusal);
    }

    private String explanation(KubernetesClientException refusal) {
        var status = refusal.getStatus();
        if (status == null || status.getMessage() == null) {
            return place("") + withoutStatus(refusal);
        }
        var details = status.getDetails();
        var causes = details == null ? List.<StatusCause>of() : details.getCauses();
        var named = causes.stream().filter(cause -> cause.getField() != null).toList();
        if (named.isEmpty()) {
            return place(unknownField(status.getMessage())) + status.getMessage();
        }
        return String.join(
                "\n",
                named.stream()
                        .map(cause ->
                                place(cause.getField())
                                        + cause.getField()
                                        + ": "
                                        + cause.getMessage())
                        .toList());
    }

    private String withoutStatus(KubernetesClientException refusal) {
        return isUnknownKind(refusal)
                ? "no matches for kind \"%s\" in version \"%s\""
                        .formatted(object.getKind(), object.getApiVersion())
                : String.valueOf(refusal.getMessage());
    }

    /** Whether the server does not serve the object's kind. */
    private static boolean isUnknownKind(KubernetesClientException refusal) {
        var message = String.valueOf(refusal.getMessage());
        return NO_SUCH_KIND.stream().anyMatch(message::startsWith);
    }

    /** Empty where the message names none. */
    private static String unknownField(String message) {
        var found = UNKNOWN.matcher(message);
        if (!found.find()) {
            return "";
        }
        return found.group(1) == null ? found.group(2) : found.group(1);
    }

    private String place(String field) {
        return file + ":" + FieldLineLocator.line(node, field) + ": ";
    }
}
