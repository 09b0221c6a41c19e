package dev.kaptan.api.engine.match;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.request.RequestInfo;
import dev.kaptan.cel.library.AccessCheck;
import dev.kaptan.cel.library.AccessCheck.Decision;
import dev.kaptan.cel.library.AccessCheck.Part;

import java.util.Map;

/** The variables {@code authorizer} and {@code authorizer.requestResource}. */
final class Rights {

    private Rights() {}

    static void addTo(Map<String, Object> values, AdmissionRequest request, Authorizer authorizer) {
        AccessCheck check =
                AccessCheck.authorizer(
                        (asked, verb) -> ask(asked, verb, request.user(), authorizer));
        var kind = request.resource().kind();
        values.put("authorizer", check);
        values.put(
                "authorizer.requestResource",
                check.with(Part.GROUP, kind.group())
                        .with(Part.RESOURCE, kind.plural())
                        .with(Part.SUBRESOURCE, request.subresource())
                        .with(Part.NAMESPACE, request.namespace())
                        .with(Part.NAME, request.name()));
    }

    private static Decision ask(AccessCheck check, String verb, User user, Authorizer authorizer) {
        String account = check.get(Part.SERVICE_ACCOUNT);
        User asked = account.isEmpty() ? user : account(account);
        var info =
                new RequestInfo(
                                check.get(Part.PATH).isEmpty(),
                                verb,
                                check.get(Part.PATH),
                                check.get(Part.GROUP),
                                "*",
                                check.get(Part.NAMESPACE),
                                check.get(Part.RESOURCE),
                                check.get(Part.SUBRESOURCE),
                                check.get(Part.NAME))
                        .selecting(check.get(Part.FIELD_SELECTOR), check.get(Part.LABEL_SELECTOR));
        return switch (authorizer.authorize(asked, info)) {
            case Authorizer.Decision.Allowed(var reason) -> new Decision(true, reason);
            case Authorizer.Decision.Denied(var reason) -> new Decision(false, reason);
            case Authorizer.Decision.NoOpinion(var reason) -> new Decision(false, reason);
        };
    }

    private static User account(String name) {
        String namespace = name.split(":")[2];
        return User.of(
                name,
                "system:serviceaccounts",
                "system:serviceaccounts:" + namespace,
                User.AUTHENTICATED_GROUP);
    }
}
