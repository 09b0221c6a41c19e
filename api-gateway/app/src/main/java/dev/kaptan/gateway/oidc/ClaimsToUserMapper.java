package dev.kaptan.gateway.oidc;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a user of verified claims.
 *
 * @param claims what must hold of them
 * @param extra further attributes by their keys
 * @param users what must hold of the user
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

    /** Something that must hold of claims or of a user. */
    @FunctionalInterface
    interface ValidationRule {

        /**
         * @throws InvalidTokenException where it does not hold
         */
        void check(ObjectNode value);

        /**
         * @param message for the log; empty for one that names the expression
         */
        static ValidationRule that(ClaimExpression expression, String message) {
            return value -> {
                if (!expression.holds(value)) {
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
     * @throws InvalidTokenException where the claims do not suffice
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
            ObjectNode shown = shown(user);
            users.forEach(rule -> rule.check(shown));
        }
        return user;
    }

    private static ObjectNode shown(User user) {
        ObjectNode json = Json.object();
        json.put("username", user.name()).put("uid", user.uid());
        user.groups().forEach(json.putArray("groups")::add);
        ObjectNode extra = json.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        return json;
    }
}
