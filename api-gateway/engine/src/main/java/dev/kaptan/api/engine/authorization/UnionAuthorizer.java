package dev.kaptan.api.engine.authorization;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * Calls authorizers in order; the first one with an opinion decides. As in upstream, {@code
 * system:masters} is always allowed before any authorizer is called, so that an unavailable webhook
 * cannot lock out administrators.
 */
final class UnionAuthorizer implements Authorizer {

    private final List<Authorizer> authorizers;

    UnionAuthorizer(List<Authorizer> authorizers) {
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
