package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** The strategy for IngressClasses, based on upstream's registry/networking/ingressclass. */
public final class IngressClassStrategy extends GenerationStrategy {

    private static final int MAX_CONTROLLER_LENGTH = 250;

    @Override
    public void validateCreate(Field ingressClass) {
        Field spec = ingressClass.get("spec");
        spec.get("controller").checkRequired(DomainNameValidation::prefixedPath);
        spec.get("controller").limitLength(MAX_CONTROLLER_LENGTH);
        if (spec.has("parameters")) {
            validateParameters(spec.get("parameters"));
        }
    }

    private static void validateParameters(Field parameters) {
        ObjectReferenceValidation.validateTyped(parameters);
        Field namespace = parameters.get("namespace");
        if (parameters.get("scope").is("Namespace")) {
            namespace.checkIfSet(NameValidation::dnsLabel);
            namespace.requiredIf(!namespace.isSet(), "`parameters.scope` is set to 'Namespace'");
        } else {
            namespace.forbiddenIf(!namespace.isEmpty(), "`parameters.scope` is set to 'Cluster'");
        }
    }

    @Override
    public void validateUpdate(Field ingressClass, Field old) {
        validateCreate(ingressClass);
        ingressClass.get("spec", "controller").requireUnchanged(old.get("spec", "controller"));
    }
}
