/**
 * Admission policies in CEL, applied by their bindings to the writes that both match.
 * ValidatingAdmissionPolicies (KEP-3488) refuse and warn, MutatingAdmissionPolicies (KEP-3962)
 * change objects. It never calls anybody.
 */
@NullMarked
package dev.kaptan.api.engine.admission.policy;

import org.jspecify.annotations.NullMarked;
