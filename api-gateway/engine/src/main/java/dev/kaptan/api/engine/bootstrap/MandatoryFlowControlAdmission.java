package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects a mandatory FlowSchema or PriorityLevelConfiguration whose spec is not the fixed one.
 * Only the shares of the exempt level may change.
 */
public final class MandatoryFlowControlAdmission implements ValidatingAdmissionPlugin {
    private static final String GROUP = "flowcontrol.apiserver.k8s.io";

    /** Every new server creates the mandatory objects, so the manifest is read only once. */
    private static final class Fixed {
        static final FlowControlDefaults DEFAULTS = FlowControlDefaults.read();
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        Kind kind = request.served().kind();
        if (!kind.group().equals(GROUP)
                || !FlowControlDefaults.MANDATORY.contains(request.name())
                || request.object() == null
                || !request.subresource().isEmpty()) {
            return;
        }
        Field spec = Field.of(request.requireObject()).get("spec");
        ObjectNode fixed = fixedSpec(kind, request.name());
        boolean isExemptLevel = fixed.has("exempt");
        if (!SemanticEquality.isEqual(
                spec.object().deepCopy().without("exempt"), fixed.without("exempt"))) {
            spec.invalid(
                    "spec of '%s'%s must equal the fixed value"
                            .formatted(
                                    request.name(),
                                    isExemptLevel ? " except the 'spec.exempt' field" : ""));
            throw ApiException.invalid(GROUP, kind.kind(), request.name(), spec.causes());
        }
    }

    private static ObjectNode fixedSpec(Kind kind, String name) {
        var all =
                kind.kind().equals("FlowSchema")
                        ? Fixed.DEFAULTS.flowSchemas()
                        : Fixed.DEFAULTS.priorityLevels();
        ObjectNode object =
                all.stream()
                        .filter(each -> MetadataFields.name(each).equals(name))
                        .findFirst()
                        .orElseThrow()
                        .deepCopy();
        ObjectValidation.applyDefaults(kind, object);
        kind.normalizeEmptyFields(object);
        return Json.ensureObject(object, "spec");
    }
}
