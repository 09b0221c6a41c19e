package dev.kaptan.gateway.oidc;

import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Maps token claims to one user attribute. */
sealed interface ClaimMapping {

    /** Returns all values, or none if the token lacks the claim. */
    List<String> values(ObjectNode claims);

    /** Returns whether it reads a claim. */
    boolean uses(String claim);

    /** Returns the single value, or an empty string. */
    default String value(ObjectNode claims) {
        List<String> values = values(claims);
        if (values.size() > 1) {
            throw new InvalidTokenException("several values where one is expected");
        }
        return values.isEmpty() ? "" : values.getFirst();
    }

    /** Uses a claim's value, with a prefix that keeps names from different issuers distinct. */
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

        @Override
        public boolean uses(String claim) {
            return name.equals(claim);
        }

        private InvalidTokenException notStrings() {
            return new InvalidTokenException(
                    "claim " + name + " is neither a string nor a list of strings");
        }
    }

    /** Uses a CEL expression over all claims. */
    record FromExpression(ClaimExpression expression) implements ClaimMapping {
        @Override
        public List<String> values(ObjectNode claims) {
            return expression.strings(claims);
        }

        @Override
        public boolean uses(String claim) {
            return ClaimExpression.referencesClaim(claim, expression.text());
        }
    }

    /** Leaves the attribute unset. */
    record Unmapped() implements ClaimMapping {
        @Override
        public List<String> values(ObjectNode claims) {
            return List.of();
        }

        @Override
        public boolean uses(String claim) {
            return false;
        }
    }
}
