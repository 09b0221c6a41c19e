package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** The strategy for Ingresses, based on upstream's registry/networking/ingress. */
public final class IngressStrategy extends SpecStatusStrategy {
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";
    private final KubernetesRelease release;

    public IngressStrategy(KubernetesRelease release) {
        this.release = release;
    }

    private static final List<String> PATH_TYPES =
            List.of("Exact", "ImplementationSpecific", "Prefix");

    @Override
    public List<Cause> validateCreate(ObjectNode object) {
        Field ingress = Field.of(object);
        ingress.errors().addAll(validateSpec(object));
        Field annotation =
                ingress.get("metadata", "annotations", CLASS_ANNOTATION)
                        .reportedAt("annotations." + CLASS_ANNOTATION);
        Field name = ingress.get("spec", "ingressClassName");
        annotation.invalidIf(
                annotation.isSet() && name.isSet() && annotation.differsFrom(name),
                "must match `ingressClassName` when both are specified");
        return ingress.causes();
    }

    @Override
    public List<String> warnings(ObjectNode ingress, @Nullable ObjectNode old) {
        return old == null
                        && Json.at(ingress, "metadata", "annotations").has(CLASS_ANNOTATION)
                        && !ingress.path("spec").has("ingressClassName")
                ? List.of(
                        "annotation \""
                                + CLASS_ANNOTATION
                                + "\" is deprecated, please use 'spec.ingressClassName' instead")
                : List.of();
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        Field ingress = Field.of(object);
        for (Field address : ingress.get("status", "loadBalancer", "ingress").items()) {
            address.get("ip").checkIfSet(IpFields::address);
            address.get("hostname").checkIfSet(NameValidation::dnsSubdomain);
            rejectAddress(address.get("hostname"));
        }
        return ingress.causes();
    }

    private static void rejectAddress(Field host) {
        host.invalidIf(IpAddress.isValid(host.text()), "must be a DNS name, not an IP address");
    }

    private List<Cause> validateSpec(ObjectNode ingress) {
        var errors = new FieldErrors();
        JsonNode spec = ingress.path("spec");
        if (spec.path("rules").isEmpty() && !spec.has("defaultBackend")) {
            errors.invalidValue(
                    "spec", spec, "either `defaultBackend` or `rules` must be specified");
        }
        if (spec.has("defaultBackend")) {
            validateBackend(spec.path("defaultBackend"), "spec.defaultBackend", errors);
        }
        List<ObjectNode> rules = Json.objectsAt(spec, "rules");
        for (int i = 0; i < rules.size(); i++) {
            validateRule(rules.get(i), "spec.rules[" + i + "]", errors);
        }
        List<ObjectNode> certificates = Json.objectsAt(spec, "tls");
        for (int i = 0; i < certificates.size(); i++) {
            validateTls(certificates.get(i), "spec.tls[" + i + "]", errors);
        }
        if (spec.has("ingressClassName")) {
            String name = spec.path("ingressClassName").asString("");
            errors.invalid("spec.ingressClassName", name, NameValidation.dnsSubdomain(name));
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode ingress, ObjectNode old) {
        return validateSpec(ingress);
    }

    private static void validateTls(ObjectNode tls, String path, FieldErrors errors) {
        JsonNode hosts = tls.path("hosts");
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i).asString("");
            errors.invalid(path + ".hosts[" + i + "]", host, DomainNameValidation.host(host));
        }
        String secret = tls.path("secretName").asString("");
        if (!secret.isEmpty()) {
            errors.invalid(path + ".secretName", secret, NameValidation.dnsSubdomain(secret));
        }
    }

    private void validateRule(ObjectNode rule, String path, FieldErrors errors) {
        String host = rule.path("host").asString("");
        if (!host.isEmpty()) {
            errors.invalid(path + ".host", host, DomainNameValidation.host(host));
        }
        rejectAddress(new Field(rule, path, errors).get("host"));
        if (!rule.has("http")) {
            return;
        }
        List<ObjectNode> paths = Json.objectsAt(rule, "http", "paths");
        if (paths.isEmpty()) {
            errors.required(path + ".http.paths");
        }
        for (int i = 0; i < paths.size(); i++) {
            validatePath(paths.get(i), path + ".http.paths[" + i + "]", errors);
        }
    }

    private void validatePath(ObjectNode entry, String place, FieldErrors errors) {
        String type = entry.path("pathType").asString("");
        String path = entry.path("path").asString("");
        if (!entry.hasNonNull("pathType")) {
            errors.required(place + ".pathType", "pathType must be specified");
            return;
        } else if (!PATH_TYPES.contains(type)) {
            return; // the schema's enum validation reports this
        }
        boolean literal = type.equals("Exact") || type.equals("Prefix");
        if ((literal || !path.isEmpty()) && !path.startsWith("/")) {
            errors.invalid(place + ".path", path, "must be an absolute path");
        }
        if (literal) {
            for (String sequence : List.of("//", "/./", "/../", "%2f", "%2F")) {
                if (path.contains(sequence)) {
                    errors.invalid(place + ".path", path, "must not contain '" + sequence + "'");
                }
            }
            Stream.of("/..", "/.")
                    .filter(path::endsWith)
                    .forEach(suffix ->
                            errors.invalid(
                                    place + ".path", path, "cannot end with '" + suffix + "'"));
        }
        validateBackend(entry.path("backend"), place + ".backend", errors);
    }

    private void validateBackend(JsonNode backend, String path, FieldErrors errors) {
        if (backend.has("service") == backend.has("resource")) {
            if (backend.has("service")) {
                errors.invalid(path, "", "cannot set both resource and service backends");
            } else {
                errors.invalid(path, "", "resource or service backend is required");
            }
            return;
        }
        if (backend.has("resource")) {
            ObjectReferenceValidation.validateTyped(
                    backend.path("resource"), path + ".resource", errors);
            return;
        }
        JsonNode service = backend.path("service");
        String name = service.path("name").asString("");
        errors.requireValidName(
                path + ".service.name",
                name,
                release.enables(FeatureGate.RELAXED_SERVICE_NAME_VALIDATION)
                        ? NameValidation::dnsLabel
                        : NameValidation::dns1035Label);
        validatePort(service.path("port"), path, errors);
    }

    /**
     * Validates the Service port of an Ingress backend.
     *
     * @param path the field path of the backend, not of the port
     */
    private static void validatePort(JsonNode port, String path, FieldErrors errors) {
        String place = path + ".service.port";
        long number = port.path("number").asLong(0);
        String name = port.path("name").asString("");
        if (number == 0 && name.isEmpty()) {
            errors.required(path, "port name or number is required");
        } else if (number != 0 && !name.isEmpty()) {
            errors.invalid(path, "", "cannot set both port name & port number");
        } else if (name.isEmpty()) {
            NameValidation.portNumber(number)
                    .forEach(text -> errors.invalid(place + ".number", number, text));
        } else {
            errors.invalid(place + ".name", name, NameValidation.portName(name));
        }
    }
}
