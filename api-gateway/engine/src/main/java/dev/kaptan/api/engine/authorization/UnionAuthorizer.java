package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * Asks authorizers in their order: the first that has an opinion decides. The group {@code
 * system:masters} may do everything before anybody is asked, as upstream has it: a webhook that is
 * gone must not lock administrators out.
 */
public final class UnionAuthorizer implements Authorizer {

    private final List<Authorizer> authorizers;

    public UnionAuthorizer(List<Authorizer> authorizers) {
        this.authorizers = List.copyOf(authorizers);
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        if (user.groups().contains(User.MASTERS_GROUP)) {
            return new Decision.Allowed("");
        }
        var reasons = new ArrayList<String>();
        for (Authorizer authorizer : authorizers) {
            Decision decision = authorizer.authorize(user, request);
            if (!(decision instanceof Decision.NoOpinion(String reason))) {
                return decision;
            }
            if (!reason.isEmpty()) {
                reasons.add(reason);
            }
        }
        return new Decision.NoOpinion(String.join("\n", reasons));
    }
}
