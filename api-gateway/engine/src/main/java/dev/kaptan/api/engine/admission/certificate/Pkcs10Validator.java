package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedCsrException;

/** Checks the PKCS #10 request within a CertificateSigningRequest. */
public final class Pkcs10Validator {

    private Pkcs10Validator() {}

    /** What is wrong with a request; empty where it is whole and signed with its own key. */
    public static String objection(byte[] pem) {
        try {
            CertificateRequest.parse(pem);
            return "";
        } catch (MalformedCsrException malformed) {
            return String.valueOf(malformed.getMessage());
        }
    }
}
