package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authorization.AddedAuthorizers;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.plugin.spring.UserAuthentication;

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

    private final AuthorizationManager<AuthorizationContext> addedFirst;
    private final AuthorizationManager<AuthorizationContext> addedLast;

    /**
     * @param configured the authorization modes in order, by default Node and RBAC
     * @param added the application's managers and plugins
     */
    public SpringSecurityAuthorizer(List<Authorizer> configured, List<Authorizer> added) {
        addedFirst = compose(added, configured);
        addedLast = compose(configured, added);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Spring Security takes an array of a generic type
    private static AuthorizationManager<AuthorizationContext> compose(
            List<Authorizer> first, List<Authorizer> second) {
        var managers = new ArrayList<AuthorizationManager<AuthorizationContext>>();
        managers.add(AuthorityAuthorizationManager.hasAuthority(User.MASTERS_GROUP));
        first.forEach(rules -> managers.add(new RuleAuthorizationManager(rules)));
        second.forEach(rules -> managers.add(new RuleAuthorizationManager(rules)));
        return AuthorizationManagers.anyOf(managers.toArray(new AuthorizationManager[0]));
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        var caller = new UserAuthentication(user);
        var context = new AuthorizationContext(request, new ArrayList<>());
        var manager = AddedAuthorizers.comeLast(user, request) ? addedLast : addedFirst;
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
