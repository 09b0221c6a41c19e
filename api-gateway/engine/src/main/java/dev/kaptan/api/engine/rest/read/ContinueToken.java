package dev.kaptan.api.engine.rest.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;

/**
 * The continue token of a paginated list. Uses upstream's format, base64 of {@code
 * {"v":"meta.k8s.io/v1","rv":.., "start":..}}, with an additional {@code since} field.
 *
 * @param revision the revision of the whole list, or {@link #NEWEST}
 * @param start the next key, relative to the list's prefix
 * @param since when the list started, in epoch seconds
 */
record ContinueToken(long revision, String start, long since) {

    /**
     * The revision that continues a list at the latest state, like upstream's tokens for
     * inconsistent continuation.
     */
    static final long NEWEST = -1;

    private static final String VERSION = "meta.k8s.io/v1";

    static ContinueToken parse(String text) {
        ObjectNode token = decoded(text);
        if (!token.path("v").asString("").equals(VERSION)) {
            throw invalidToken("server does not recognize this encoded version");
        }
        String start = token.path("start").asString("");
        long revision = token.path("rv").asLong(0);
        if (start.isEmpty() || revision == 0 || revision < NEWEST) {
            throw invalidToken("incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
        }
        if (start.startsWith("/") || start.contains("../")) {
            throw invalidToken("invalid encoded start key: " + start);
        }
        return new ContinueToken(revision, start, token.path("since").asLong(Long.MAX_VALUE));
    }

    private static ObjectNode decoded(String text) {
        try {
            return Json.parseObject(Base64.getUrlDecoder().decode(text.getBytes(UTF_8)));
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw invalidToken(String.valueOf(e.getMessage()));
        }
    }

    private static ApiException invalidToken(String why) {
        return ApiException.badRequest("invalid continue token: continue key is not valid: " + why);
    }

    String encoded() {
        ObjectNode token = Json.object();
        token.put("v", VERSION).put("rv", revision).put("start", start).put("since", since);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(token));
    }
}
