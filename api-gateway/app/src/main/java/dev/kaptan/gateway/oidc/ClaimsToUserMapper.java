package dev.kaptan.gateway.oidc;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Validates the claims of a verified token and maps them to a user.
 *
 * @param claims the validation rules for the claims
 * @param extra the extra attributes by key
 * @param users the validation rules for the resulting user
 */
record ClaimsToUserMapper(
        List<ValidationRule> claims,
        ClaimMapping username,
        ClaimMapping groups,
        ClaimMapping uid,
        Map<String, ClaimMapping> extra,
        List<ValidationRule> users) {

    ClaimsToUserMapper {
        claims = List.copyOf(claims);
        extra = Map.copyOf(extra);
        users = List.copyOf(users);
    }

    /** A validation rule for claims or for a user. */
    @FunctionalInterface
    interface ValidationRule {

        /** Throws an {@link InvalidTokenException} if the value violates the rule. */
        void check(ObjectNode value);

        /**
         * Returns a rule that requires a CEL expression to be true.
         *
         * @param message the message for the log, or empty for a default that quotes the expression
         */
        static ValidationRule expression(ClaimExpression expression, String message) {
            return value -> {
                if (!expression.isTrue(value)) {
                    throw new InvalidTokenException(
                            message.isEmpty()
                                    ? "validation expression '" + expression.text() + "' failed"
                                    : message);
                }
            };
        }

        static ValidationRule claim(String name, String required) {
            return claims -> {
                JsonNode claim = claims.path(name);
                if (!claim.isString() || !required.equals(claim.asString())) {
                    throw new InvalidTokenException("claim " + name + " must be " + required);
                }
            };
        }
    }

    /**
     * Returns the user that a token's claims describe.
     *
     * @throws InvalidTokenException if the claims fail validation
     */
    User user(ObjectNode token) {
        claims.forEach(rule -> rule.check(token));
        String name = username.value(token);
        if (name.isEmpty()) {
            throw new InvalidTokenException("the token has no user name");
        }
        var attributes = new LinkedHashMap<String, List<String>>();
        extra.forEach((key, mapping) -> {
            List<String> values = mapping.values(token);
            if (!values.isEmpty()) {
                attributes.put(key, values);
            }
        });
        var user = new User(name, uid.value(token), groups.values(token), attributes);
        if (!users.isEmpty()) {
            ObjectNode shown = toJson(user);
            users.forEach(rule -> rule.check(shown));
        }
        return user;
    }

    private static ObjectNode toJson(User user) {
        ObjectNode json = Json.object();
        json.put("username", user.name()).put("uid", user.uid());
        user.groups().forEach(json.putArray("groups")::add);
        ObjectNode extra = json.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        return json;
    }
}
