package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedCsrException;

/** Checks the PKCS #10 request within a CertificateSigningRequest. */
public final class Pkcs10Validator {

    private Pkcs10Validator() {}

    /**
     * Returns an error message, or an empty string if the request is well-formed and signed with
     * its own key.
     */
    public static String validate(byte[] pem) {
        try {
            CertificateRequest.parse(pem);
            return "";
        } catch (MalformedCsrException malformed) {
            return String.valueOf(malformed.getMessage());
        }
    }
}
