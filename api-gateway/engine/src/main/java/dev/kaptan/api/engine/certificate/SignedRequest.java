package dev.kaptan.api.engine.certificate;

import dev.kaptan.service.certificate.CertificateRequest;
import dev.kaptan.service.certificate.MalformedRequestException;

/** Checks the PKCS #10 request within a CertificateSigningRequest. */
public final class SignedRequest {

    private SignedRequest() {}

    /** What is wrong with a request; empty where it is whole and signed with its own key. */
    public static String objection(byte[] pem) {
        try {
            CertificateRequest.parse(pem);
            return "";
        } catch (MalformedRequestException malformed) {
            return String.valueOf(malformed.getMessage());
        }
    }
}
