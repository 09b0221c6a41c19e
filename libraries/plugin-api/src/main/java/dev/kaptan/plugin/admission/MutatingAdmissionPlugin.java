package dev.kaptan.plugin.admission;

/**
 * Changes an object before it is validated, like upstream's {@code admission.MutationInterface}.
 *
 * <pre>{@code
 * public class RecordCreator implements MutatingAdmissionPlugin {
 *     public void mutate(AdmissionRequest request) {
 *         if (request.operation() == Operation.CREATE && request.isFor("apps", "deployments")) {
 *             request.requireObject()
 *                     .withObject("/metadata/annotations")
 *                     .put("example.com/creator", request.user().name());
 *         }
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public non-sealed interface MutatingAdmissionPlugin extends AdmissionPlugin {

    /**
     * Modifies the request's {@linkplain AdmissionRequest#object object} in place. It must be
     * idempotent, because it is called again after a webhook has changed the object.
     *
     * @throws RuntimeException the result of {@link AdmissionRequest#forbidden}, to reject the
     *     request
     */
    void mutate(AdmissionRequest request);
}
