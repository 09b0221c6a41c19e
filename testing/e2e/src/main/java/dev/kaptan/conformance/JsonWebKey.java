package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.US_ASCII;

import tools.jackson.databind.JsonNode;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;

/** A public JSON Web Key (RFC 7517) that verifies RS256 or ES256 service account tokens. */
record JsonWebKey(JsonNode json) {

    boolean verifies(String token) throws GeneralSecurityException {
        Signature signature = signature();
        int end = token.lastIndexOf('.');
        signature.update(token.substring(0, end).getBytes(US_ASCII));
        return signature.verify(Base64.getUrlDecoder().decode(token.substring(end + 1)));
    }

    private Signature signature() throws GeneralSecurityException {
        boolean isRsa = json.path("kty").asString("").equals("RSA");
        var signature =
                Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSAinP1363Format");
        signature.initVerify(
                isRsa
                        ? KeyFactory.getInstance("RSA")
                                .generatePublic(new RSAPublicKeySpec(number("n"), number("e")))
                        : KeyFactory.getInstance("EC").generatePublic(point()));
        return signature;
    }

    private ECPublicKeySpec point() throws GeneralSecurityException {
        var parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec("secp256r1"));
        return new ECPublicKeySpec(
                new ECPoint(number("x"), number("y")),
                parameters.getParameterSpec(ECParameterSpec.class));
    }

    private BigInteger number(String field) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(json.path(field).asString("")));
    }
}
