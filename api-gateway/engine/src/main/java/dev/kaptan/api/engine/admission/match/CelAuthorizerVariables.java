package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.cel.library.AuthorizationCheck;
import dev.kaptan.cel.library.AuthorizationCheck.Attribute;
import dev.kaptan.cel.library.AuthorizationCheck.Decision;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.Map;

/** Provides the CEL variables {@code authorizer} and {@code authorizer.requestResource}. */
final class CelAuthorizerVariables {

    private CelAuthorizerVariables() {}

    static void addTo(
            Map<String, Object> values, AdmissionAttributes request, Authorizer authorizer) {
        AuthorizationCheck check =
                AuthorizationCheck.authorizer((requested, verb) ->
                        authorize(requested, verb, request.user(), authorizer));
        var kind = request.served().kind();
        values.put("authorizer", check);
        values.put(
                "authorizer.requestResource",
                check.with(Attribute.GROUP, kind.group())
                        .with(Attribute.RESOURCE, kind.plural())
                        .with(Attribute.SUBRESOURCE, request.subresource())
                        .with(Attribute.NAMESPACE, request.namespace())
                        .with(Attribute.NAME, request.name()));
    }

    private static Decision authorize(
            AuthorizationCheck check, String verb, User user, Authorizer authorizer) {
        String account = check.get(Attribute.SERVICE_ACCOUNT);
        User requested = account.isEmpty() ? user : account(account);
        var info =
                new RequestInfo(
                                check.get(Attribute.PATH).isEmpty(),
                                verb,
                                check.get(Attribute.PATH),
                                check.get(Attribute.GROUP),
                                "*",
                                check.get(Attribute.NAMESPACE),
                                check.get(Attribute.RESOURCE),
                                check.get(Attribute.SUBRESOURCE),
                                check.get(Attribute.NAME))
                        .selecting(
                                check.get(Attribute.FIELD_SELECTOR),
                                check.get(Attribute.LABEL_SELECTOR));
        return switch (authorizer.authorize(requested, info)) {
            case Authorizer.Decision.Allowed(var reason) -> new Decision(true, reason);
            case Authorizer.Decision.Denied(var reason) -> new Decision(false, reason);
            case Authorizer.Decision.NoOpinion(var reason) -> new Decision(false, reason);
        };
    }

    private static User account(String name) {
        String[] parts = name.split(":", 4);
        return User.serviceAccount(parts[2], parts[3]);
    }
}
