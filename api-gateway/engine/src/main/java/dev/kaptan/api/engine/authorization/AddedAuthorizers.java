package dev.kaptan.api.engine.authorization;

import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.service.concurrent.PluginGuard;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Places the added authorizers in the authorizer chain (ADR 85). */
public final class AddedAuthorizers {

    private static final Set<String> BUILT_IN_NAMES = Set.of("Node", "RBAC", "Webhook");
    private static final List<String> COMPONENT_PREFIXES =
            List.of(
                    "system:kube-",
                    "system:kaptan-",
                    "system:node:",
                    "system:serviceaccount:kube-system:");

    private static final Set<String> PROBE_PATHS = Set.of("/healthz", "/livez", "/readyz");

    private AddedAuthorizers() {}

    /** Returns the authorizers among the plugins. One that fails denies the request. */
    public static List<Authorizer> of(Plugins plugins) {
        return plugins.ofType(Authorizer.class, BUILT_IN_NAMES).stream()
                .map(AddedAuthorizers::guarded)
                .toList();
    }

    /**
     * Puts the added authorizers before the configured ones, so that they can deny. For the
     * cluster's components and for health probes they come last, so that a broken one does not stop
     * the cluster.
     *
     * @param union combines authorizers, of which the first with an opinion decides
     */
    public static Authorizer around(
            List<Authorizer> configured,
            List<Authorizer> added,
            Function<List<Authorizer>, Authorizer> union) {
        var addedLast = union.apply(Stream.concat(configured.stream(), added.stream()).toList());
        if (added.isEmpty()) {
            return addedLast;
        }
        var addedFirst = union.apply(Stream.concat(added.stream(), configured.stream()).toList());
        return (user, request) ->
                (isComponent(user) || isProbe(request) ? addedLast : addedFirst)
                        .authorize(user, request);
    }

    private static boolean isComponent(User user) {
        return COMPONENT_PREFIXES.stream().anyMatch(user.name()::startsWith);
    }

    private static boolean isProbe(RequestInfo request) {
        return !request.resourceRequest() && PROBE_PATHS.contains(request.path());
    }

    private static Authorizer guarded(Authorizer plugin) {
        var guard = new PluginGuard(plugin.name(), plugin.timeout());
        return (user, request) -> {
            try {
                return guard.call(user.name(), () -> plugin.authorize(user, request));
            } catch (PluginGuard.PluginException failure) {
                return new Decision.Denied(String.valueOf(failure.getMessage()));
            }
        };
    }
}
