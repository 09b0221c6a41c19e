/**
 * CEL admission policies, applied to the requests that both a policy and its binding match.
 * ValidatingAdmissionPolicies (KEP-3488) reject and warn; MutatingAdmissionPolicies (KEP-3962)
 * mutate objects. Makes no external calls.
 */
@NullMarked
package dev.kaptan.api.engine.admission.policy;

import org.jspecify.annotations.NullMarked;
