package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Builds the RBAC policy from the cached roles and bindings, and rebuilds it only when one changes.
 */
final class RbacPolicyCache {

    private static final Logger LOG = LoggerFactory.getLogger(RbacPolicyCache.class);

    static final String GROUP = "rbac.authorization.k8s.io";

    /** Parses the objects of a resource, once per revision. */
    private static final class ParsedObjectCache<T> {
        /** A parsed role or binding. The value is null if parsing failed, which grants nothing. */
        private record ParsedRevision<T>(long revision, @Nullable T value) {}

        private final ServedResource resource;
        private final Function<ObjectNode, T> parser;
        private Map<String, ParsedRevision<T>> versions = Map.of();

        ParsedObjectCache(ServedResource resource, Function<ObjectNode, T> parser) {
            this.resource = resource;
            this.parser = parser;
        }

        List<T> of(CacheSnapshot snapshot) {
            var next = new HashMap<String, ParsedRevision<T>>();
            for (CachedObject object : snapshot.all(resource.prefix(""))) {
                ParsedRevision<T> known = versions.get(object.key());
                next.put(
                        object.key(),
                        known != null && known.revision() == object.revision()
                                ? known
                                : new ParsedRevision<>(object.revision(), parse(object)));
            }
            versions = next;
            return next.values().stream()
                    .map(ParsedRevision::value)
                    .filter(Objects::nonNull)
                    .toList();
        }

        private @Nullable T parse(CachedObject object) {
            try {
                return parser.apply(object.tree());
            } catch (RuntimeException e) {
                LOG.error("{} grants nothing, it cannot be read", object.key(), e);
                return null;
            }
        }
    }

    private record CachedPolicy(List<CacheSnapshot> from, RbacPolicy policy) {}

    private final ParsedObjectCache<RbacRole> clusterRoles;
    private final ParsedObjectCache<RbacRole> roles;
    private final ParsedObjectCache<RbacBinding> clusterRoleBindings;
    private final ParsedObjectCache<RbacBinding> roleBindings;
    private volatile @Nullable CachedPolicy cachedPolicy;

    RbacPolicyCache(ServedResources resources) {
        clusterRoles = new ParsedObjectCache<>(resource(resources, "clusterroles"), RbacRole::of);
        roles = new ParsedObjectCache<>(resource(resources, "roles"), RbacRole::of);
        clusterRoleBindings =
                new ParsedObjectCache<>(
                        resource(resources, "clusterrolebindings"), RbacBinding::of);
        roleBindings =
                new ParsedObjectCache<>(resource(resources, "rolebindings"), RbacBinding::of);
    }

    private static ServedResource resource(ServedResources resources, String plural) {
        return resources.require(GROUP, "v1", plural);
    }

    RbacPolicy policy() {
        List<CacheSnapshot> now =
                List.of(
                        clusterRoles.resource.cache().withOwnWrites(),
                        roles.resource.cache().withOwnWrites(),
                        clusterRoleBindings.resource.cache().withOwnWrites(),
                        roleBindings.resource.cache().withOwnWrites());
        CachedPolicy current = cachedPolicy;
        return current != null && same(current.from(), now) ? current.policy() : build(now);
    }

    private static boolean same(List<CacheSnapshot> some, List<CacheSnapshot> others) {
        for (int i = 0; i < some.size(); i++) {
            if (!some.get(i).hasSameObjects(others.get(i))) {
                return false;
            }
        }
        return true;
    }

    private synchronized RbacPolicy build(List<CacheSnapshot> now) {
        var bindings = new ArrayList<>(clusterRoleBindings.of(now.get(2)));
        bindings.addAll(roleBindings.of(now.get(3)));
        var policy = new RbacPolicy(clusterRoles.of(now.get(0)), roles.of(now.get(1)), bindings);
        cachedPolicy = new CachedPolicy(now, policy);
        return policy;
    }
}
