package dev.kaptan.gateway.oidc;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Where an attribute of a user comes from. */
sealed interface ClaimMapping {

    /** All values; none where the token has no such claim. */
    List<String> values(ObjectNode claims);

    /** The only value; empty where there is none. */
    default String value(ObjectNode claims) {
        List<String> values = values(claims);
        if (values.size() > 1) {
            throw new InvalidTokenException("several values where one is expected");
        }
        return values.isEmpty() ? "" : values.getFirst();
    }

    /** A claim of a token, with a prefix that keeps it apart from other issuers' users. */
    record FromClaim(String name, String prefix) implements ClaimMapping {
        @Override
        public List<String> values(ObjectNode claims) {
            JsonNode claim = claims.path(name);
            if (name.equals("email")
                    && claims.has("email_verified")
                    && !claims.path("email_verified").asBoolean(false)) {
                throw new InvalidTokenException("email not verified");
            }
            var values = new ArrayList<String>();
            if (claim.isString()) {
                values.add(prefix + claim.asString());
            } else if (claim.isArray()) {
                for (JsonNode each : claim) {
                    if (!each.isString()) {
                        throw notStrings();
                    }
                    values.add(prefix + each.asString());
                }
            } else if (!claim.isMissingNode() && !claim.isNull()) {
                throw notStrings();
            }
            return values;
        }

        private InvalidTokenException notStrings() {
            return new InvalidTokenException(
                    "claim " + name + " is neither a string nor a list of strings");
        }
    }

    /** An expression over all claims. */
    record FromExpression(ClaimExpression expression) implements ClaimMapping {
        @Override
        public List<String> values(ObjectNode claims) {
            return expression.strings(claims);
        }
    }

    /** No such attribute. */
    record Unmapped() implements ClaimMapping {
        @Override
        public List<String> values(ObjectNode claims) {
            return List.of();
        }
    }
}
