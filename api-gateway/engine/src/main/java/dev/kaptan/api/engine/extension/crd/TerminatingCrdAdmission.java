package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import java.util.function.Predicate;

/** Rejects new objects whose CRD is being deleted. */
public final class TerminatingCrdAdmission implements MutatingAdmissionPlugin {

    private final Predicate<String> terminating;

    /**
     * Creates the plugin.
     *
     * @param terminating tests whether the CRD with a name such as {@code widgets.example.com} is
     *     being deleted
     */
    public TerminatingCrdAdmission(Predicate<String> terminating) {
        this.terminating = terminating;
    }

    @Override
    public void mutate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        var kind = request.served().kind();
        if (request.operation() == Operation.CREATE
                && kind.strategy() instanceof CustomResourceStrategy
                && terminating.test(kind.qualifiedResource())) {
            throw ApiException.forbidden(
                    kind.group(),
                    kind.plural(),
                    request.name(),
                    "create not allowed while custom resource definition is terminating");
        }
    }
}
