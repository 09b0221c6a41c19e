package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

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
    public void validateCreate(Field ingress) {

        validateSpec(ingress.get("spec"));
        Field annotation =
                ingress.get("metadata", "annotations", CLASS_ANNOTATION)
                        .reportedAt("annotations." + CLASS_ANNOTATION);
        Field name = ingress.get("spec", "ingressClassName");
        annotation.invalidIf(
                annotation.isSet() && name.isSet() && annotation.differsFrom(name),
                "must match `ingressClassName` when both are specified");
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
    public void validateStatusUpdate(Field ingress, Field old) {

        for (Field address : ingress.get("status", "loadBalancer", "ingress").items()) {
            address.get("ip").checkIfSet(IpFields::address);
            address.get("hostname").checkIfSet(NameValidation::dnsSubdomain);
            rejectAddress(address.get("hostname"));
        }
    }

    private static void rejectAddress(Field host) {
        host.invalidIf(IpAddress.isValid(host.text()), "must be a DNS name, not an IP address");
    }

    private void validateSpec(Field spec) {
        spec.invalidIf(
                spec.get("rules").isEmpty() && !spec.has("defaultBackend"),
                "either `defaultBackend` or `rules` must be specified");
        if (spec.has("defaultBackend")) {
            validateBackend(spec.get("defaultBackend"));
        }
        spec.get("rules").items().forEach(this::validateRule);
        for (Field tls : spec.get("tls").items()) {
            tls.get("hosts").items().forEach(host -> host.check(DomainNameValidation::host));
            tls.get("secretName").checkIfNotEmpty(NameValidation::dnsSubdomain);
        }
        spec.get("ingressClassName").checkIfSet(NameValidation::dnsSubdomain);
    }

    @Override
    public void validateUpdate(Field ingress, Field old) {
        validateSpec(ingress.get("spec"));
    }

    private void validateRule(Field rule) {
        rule.get("host").checkIfNotEmpty(DomainNameValidation::host);
        rejectAddress(rule.get("host"));
        if (rule.has("http")) {
            rule.get("http", "paths").require();
            rule.get("http", "paths").items().forEach(this::validatePath);
        }
    }

    private void validatePath(Field entry) {
        Field type = entry.get("pathType");
        type.requiredIf(!type.isSet(), "pathType must be specified");
        if (!PATH_TYPES.contains(type.text())) {
            return; // the schema's enum validation reports an unknown type
        }
        Field path = entry.get("path").or("");
        boolean literal = type.is("Exact") || type.is("Prefix");
        path.invalidIf(
                (literal || !path.isEmpty()) && !path.text().startsWith("/"),
                "must be an absolute path");
        if (literal) {
            for (String part : List.of("//", "/./", "/../", "%2f", "%2F")) {
                path.invalidIf(path.text().contains(part), "must not contain '" + part + "'");
            }
            for (String suffix : List.of("/..", "/.")) {
                path.invalidIf(path.text().endsWith(suffix), "cannot end with '" + suffix + "'");
            }
        }
        validateBackend(entry.get("backend"));
    }

    private void validateBackend(Field backend) {
        if (backend.has("service") == backend.has("resource")) {
            backend.invalid(
                    "",
                    backend.has("service")
                            ? "cannot set both resource and service backends"
                            : "resource or service backend is required");
        } else if (backend.has("resource")) {
            ObjectReferenceValidation.validateTyped(backend.get("resource"));
        } else {
            backend.get("service", "name")
                    .checkRequired(
                            release.enables(FeatureGate.RELAXED_SERVICE_NAME_VALIDATION)
                                    ? NameValidation::dnsLabel
                                    : NameValidation::dns1035Label);
            validatePort(backend);
        }
    }

    /** Validates the Service port of an Ingress backend. */
    private static void validatePort(Field backend) {
        Field number = backend.get("service", "port", "number");
        Field name = backend.get("service", "port", "name");
        if (number.number() == 0 && name.isEmpty()) {
            backend.required("port name or number is required");
        } else if (number.number() != 0 && !name.isEmpty()) {
            backend.invalid("", "cannot set both port name & port number");
        } else {
            (name.isEmpty() ? number : name).checkPort();
        }
    }
}
