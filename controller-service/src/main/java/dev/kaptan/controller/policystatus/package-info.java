/** Type-checks ValidatingAdmissionPolicies and writes their status; never affects admission. */
@NullMarked
package dev.kaptan.controller.policystatus;

import org.jspecify.annotations.NullMarked;
