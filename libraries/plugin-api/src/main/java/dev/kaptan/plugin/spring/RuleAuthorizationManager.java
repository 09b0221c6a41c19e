package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.core.Authentication;

import java.util.Objects;
import java.util.function.Supplier;

/**
 * The manager of one authorization mode, such as Node, RBAC, ABAC or a webhook. It grants,
 * abstains, or ends the evaluation with an {@link AuthorizationDeniedException}.
 */
record RuleAuthorizationManager(Authorizer rules)
        implements AuthorizationManager<AuthorizationContext> {

    /** A granted request, with the reason that the audit log and access reviews show. */
    record Grant(String reason) implements AuthorizationResult {
        @Override
        public boolean isGranted() {
            return true;
        }
    }

    @Override
    public @Nullable AuthorizationResult authorize(
            Supplier<? extends @Nullable Authentication> caller, AuthorizationContext context) {
        var user =
                (User) Objects.requireNonNull(Objects.requireNonNull(caller.get()).getPrincipal());
        return switch (rules.authorize(user, context.attributes())) {
            case Decision.Allowed(var reason) -> new Grant(reason);
            case Decision.Denied(var reason) -> throw new AuthorizationDeniedException(reason);
            case Decision.NoOpinion(var reason) -> {
                if (!reason.isEmpty()) {
                    context.reasons().add(reason);
                }
                yield null;
            }
        };
    }
}
