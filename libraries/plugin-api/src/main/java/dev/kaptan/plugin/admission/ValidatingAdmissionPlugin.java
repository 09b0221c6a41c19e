package dev.kaptan.plugin.admission;

/**
 * Accepts or rejects an object as it would be stored, like upstream's {@code
 * admission.ValidationInterface}.
 *
 * <pre>{@code
 * public class RequireOwnerLabel implements ValidatingAdmissionPlugin {
 *     public void validate(AdmissionRequest request) {
 *         if (request.operation() == Operation.CREATE
 *                 && request.isFor("apps", "deployments")
 *                 && request.requireObject().at("/metadata/labels/owner").isMissingNode()) {
 *             throw request.forbidden("the label owner is required");
 *         }
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public non-sealed interface ValidatingAdmissionPlugin extends AdmissionPlugin {

    /**
     * Checks a request after all mutation and after schema validation. Changes to the object are
     * discarded.
     *
     * @throws RuntimeException the result of {@link AdmissionRequest#forbidden}, to reject the
     *     request
     */
    void validate(AdmissionRequest request);
}
