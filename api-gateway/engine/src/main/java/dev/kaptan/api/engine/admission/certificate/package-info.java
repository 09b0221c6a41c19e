/**
 * Admission for CertificateSigningRequests: verifies their signatures and the permission to approve
 * or sign for a signer. Signing happens elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.admission.certificate;

import org.jspecify.annotations.NullMarked;
