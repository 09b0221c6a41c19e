package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.springframework.security.authorization.AuthorityAuthorizationManager;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationManagers;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Has Spring Security decide requests, access reviews and {@code kaptan why}. The first manager
 * that grants or denies decides. The one for {@code system:masters} comes first, as in upstream, so
 * that an unavailable webhook cannot lock out administrators.
 */
public final class SpringSecurityAuthorizer implements Authorizer {

    private final AuthorizationManager<AuthorizationContext> manager;

    /**
     * Composes a manager of each authorizer.
     *
     * @param authorizers in the order in which they are asked, such as Node and RBAC
     */
    @SuppressWarnings({"unchecked", "rawtypes"}) // Spring Security takes an array of a generic type
    public SpringSecurityAuthorizer(List<Authorizer> authorizers) {
        var managers = new ArrayList<AuthorizationManager<AuthorizationContext>>();
        managers.add(AuthorityAuthorizationManager.hasAuthority(User.MASTERS_GROUP));
        authorizers.forEach(rules -> managers.add(new RuleAuthorizationManager(rules)));
        manager = AuthorizationManagers.anyOf(managers.toArray(new AuthorizationManager[0]));
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        var caller = new UserAuthentication(user);
        var context = new AuthorizationContext(request, new ArrayList<>());
        try {
            var result = manager.authorize(() -> caller, context);
            if (result == null || !result.isGranted()) {
                return new Decision.NoOpinion(String.join("\n", context.reasons()));
            }
            return new Decision.Allowed(
                    result instanceof RuleAuthorizationManager.Grant(var reason) ? reason : "");
        } catch (AuthorizationDeniedException denied) {
            return new Decision.Denied(Objects.requireNonNullElse(denied.getMessage(), ""));
        }
    }
}
