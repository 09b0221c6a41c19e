package dev.kaptan.api.engine.registry.read;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import static java.nio.charset.StandardCharsets.UTF_8;


import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;

/**
 * Where a list goes on: upstream's form, base64 of {@code {"v":"meta.k8s.io/v1","rv":..,
 * "start":..}}, with {@code since} beside it.
 *
 * @param revision of the whole list, or {@link #NEWEST}
 * @param start the key to begin at, relative to the prefix of the list
 * @param since when the list began, in seconds since 1970
 */
record ContinueToken(long revision, String start, long since) {

    /** Goes on with the newest state, as upstream's tokens for inconsistent lists do. */
    static final long NEWEST = -1;

    private static final String VERSION = "meta.k8s.io/v1";

    static ContinueToken parse(String text) {
        ObjectNode token = decoded(text);
        if (!token.path("v").asString("").equals(VERSION)) {
            throw notValid("server does not recognize this encoded version");
        }
        String start = token.path("start").asString("");
        long revision = token.path("rv").asLong(0);
        if (start.isEmpty() || revision == 0 || revision < NEWEST) {
            throw notValid("incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
        }
        if (start.startsWith("/") || start.contains("../")) {
            throw notValid("invalid encoded start key: " + start);
        }
        return new ContinueToken(revision, start, token.path("since").asLong(Long.MAX_VALUE));
    }

    private static ObjectNode decoded(String text) {
        try {
            return Json.parseObject(Base64.getUrlDecoder().decode(text.getBytes(UTF_8)));
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw notValid(String.valueOf(e.getMessage()));
        }
    }

    private static ApiException notValid(String why) {
        return ApiException.badRequest("invalid continue token: continue key is not valid: " + why);
    }

    String encoded() {
        ObjectNode token = Json.object();
        token.put("v", VERSION).put("rv", revision).put("start", start).put("since", since);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(token));
    }
}
