package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for IngressClasses, based on upstream's registry/networking/ingressclass. */
public final class IngressClassStrategy extends GenerationStrategy {

    private static final String CONTROLLER = "spec.controller";
    private static final int MAX_CONTROLLER_LENGTH = 250;

    @Override
    public List<Cause> validateCreate(ObjectNode ingressClass) {
        var errors = new FieldErrors();
        String controller = Json.text(ingressClass, "spec", "controller");
        errors.requireValidName(CONTROLLER, controller, DomainNameValidation::prefixedPath);
        if (controller.length() > MAX_CONTROLLER_LENGTH) {
            errors.tooLong(CONTROLLER, MAX_CONTROLLER_LENGTH);
        }
        JsonNode parameters = Json.at(ingressClass, "spec", "parameters");
        if (!parameters.isMissingNode()) {
            validateParameters(parameters, errors);
        }
        return errors.causes();
    }

    private static void validateParameters(JsonNode parameters, FieldErrors errors) {
        ObjectReferenceValidation.validateTyped(parameters, "spec.parameters", errors);
        boolean namespaced = parameters.path("scope").asString("").equals("Namespace");
        String namespace = parameters.path("namespace").asString("");
        if (namespaced && parameters.has("namespace")) {
            errors.invalid(
                    "spec.parameters.namespace", namespace, NameValidation.dnsLabel(namespace));
        } else if (namespaced) {
            errors.required(
                    "spec.parameters.namespace", "`parameters.scope` is set to 'Namespace'");
        } else if (!namespaced && !namespace.isEmpty()) {
            errors.forbidden("spec.parameters.namespace", "`parameters.scope` is set to 'Cluster'");
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode ingressClass, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(ingressClass));
        JsonNode controller = Json.at(ingressClass, "spec", "controller");
        if (!controller.equals(Json.at(old, "spec", "controller"))) {
            errors.immutable(CONTROLLER, controller);
        }
        return errors.causes();
    }
}
