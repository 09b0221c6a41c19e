package dev.kaptan.plugin.spring;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authorization.AuthorizationManager;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/**
 * Lets a Spring Security manager deny API requests. A request that it grants or abstains from still
 * needs a permission from RBAC, so a manager cannot open the cluster by mistake. It gets the caller
 * as a {@link UserAuthentication}.
 *
 * <pre>{@code
 * AuthorizationManager<RequestInfo> keepNamespaces = (caller, request) ->
 *         new AuthorizationDecision(
 *                 !(request.verb().equals("delete") && request.resource().equals("namespaces")));
 * }</pre>
 */
public final class AuthorizationManagerAdapter implements Authorizer {

    private static final ResolvableType TYPE =
            ResolvableType.forClassWithGenerics(AuthorizationManager.class, RequestInfo.class);

    private final String name;
    private final AuthorizationManager<RequestInfo> manager;

    /**
     * Wraps a manager.
     *
     * @param name appears in the 403 response, unless the manager throws an {@link
     *     AccessDeniedException} with a message
     */
    public AuthorizationManagerAdapter(String name, AuthorizationManager<RequestInfo> manager) {
        this.name = name;
        this.manager = manager;
    }

    /**
     * Wraps each {@code AuthorizationManager<RequestInfo>} bean under its name, in {@code @Order}
     * order.
     */
    public static List<Authorizer> ofBeans(ListableBeanFactory beans) {
        var names = new IdentityHashMap<Object, String>();
        for (var name : beans.getBeanNamesForType(TYPE)) {
            names.put(beans.getBean(name), name);
        }
        return beans.<AuthorizationManager<RequestInfo>>getBeanProvider(TYPE)
                .orderedStream()
                .<Authorizer>map(manager ->
                        new AuthorizationManagerAdapter(
                                names.getOrDefault(manager, manager.getClass().getName()), manager))
                .toList();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        var caller = new UserAuthentication(user);
        var byName = "denied by " + name;
        try {
            var result = manager.authorize(() -> caller, request);
            return result == null || result.isGranted()
                    ? Decision.NO_OPINION
                    : new Decision.Denied(byName);
        } catch (AccessDeniedException denied) {
            return new Decision.Denied(Objects.requireNonNullElse(denied.getMessage(), byName));
        }
    }
}
