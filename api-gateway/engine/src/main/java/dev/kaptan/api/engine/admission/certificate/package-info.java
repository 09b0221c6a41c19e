/**
 * What the API server asks of CertificateSigningRequests: requests that their senders signed, and
 * the right to approve or sign for a signer. It never signs itself.
 */
@NullMarked
package dev.kaptan.api.engine.admission.certificate;

import org.jspecify.annotations.NullMarked;
