package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Consumer;

/**
 * Runs admission for a Binding, Eviction or TokenRequest as a {@code CREATE}, like upstream's
 * create handler. The request has no effect until admission accepts it.
 */
record SubresourceCreateAdmission(AdmissionChain admission) {

    /**
     * Runs mutating admission, the preparation and validating admission, in that order.
     *
     * @param body the decoded object, which mutating admission modifies
     * @param preparation checks and completes the object between mutation and validation
     * @return the warnings from decoding and admission
     * @throws ApiException if the preparation or admission rejects the request
     */
    List<String> admit(WriteTarget target, DecodedObject body, Consumer<ObjectNode> preparation) {
        ObjectNode object = body.object();
        RequestBodyDecoder.alignNamespace(object, target);
        try (var effects = new WriteSideEffects()) {
            effects.warn(body.warnings());
            var creation = target.admission(Operation.CREATE, object, null, effects);
            admission.mutate(creation);
            preparation.accept(object);
            admission.validate(creation);
            return effects.warnings();
        }
    }
}
