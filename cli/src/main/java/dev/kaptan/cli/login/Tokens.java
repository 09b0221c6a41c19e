package dev.kaptan.cli.login;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Instant;
import java.util.Base64;

/**
 * The tokens of one session.
 *
 * @param refreshToken empty if the provider issued none
 * @param issuer the ID token's {@code iss} claim
 * @param expiry its {@code exp} claim
 */
record Tokens(String idToken, String refreshToken, String issuer, Instant expiry) {

    /**
     * Reads the response of a token endpoint, or the result of {@link #toJson}.
     *
     * @throws IOException if it has no ID token
     */
    static Tokens of(JsonNode response) throws IOException {
        var idToken = Json.text(response, "id_token");
        var parts = idToken.split("\\.", -1);
        try {
            var claims =
                    Json.parseObject(
                            Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : ""));
            return new Tokens(
                    idToken,
                    Json.text(response, "refresh_token"),
                    Json.text(claims, "iss"),
                    Instant.ofEpochSecond(claims.path("exp").asLong(0)));
        } catch (MalformedBodyException | IllegalArgumentException e) {
            throw new IOException(
                    "the provider returned no ID token: is openid among the scopes?", e);
        }
    }

    ObjectNode toJson() {
        return Json.object().put("id_token", idToken).put("refresh_token", refreshToken);
    }
}
