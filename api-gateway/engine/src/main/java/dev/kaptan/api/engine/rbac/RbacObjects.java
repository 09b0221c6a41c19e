package dev.kaptan.api.engine.rbac;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.cache.Snapshot;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;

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

/** The policy that the cached roles and bindings make, built again only when one changed. */
final class RbacObjects {

    private static final Logger LOG = LoggerFactory.getLogger(RbacObjects.class);

    static final String GROUP = "rbac.authorization.k8s.io";

    /** Parses objects of a resource, each revision of an object once. */
    private static final class Parsed<T> {
        /** The value is null where the object cannot be parsed: it then grants nothing. */
        private record Version<T>(long revision, @Nullable T value) {}

        private final Resource resource;
        private final Function<ObjectNode, T> parser;
        private Map<String, Version<T>> versions = Map.of();

        Parsed(Resource resource, Function<ObjectNode, T> parser) {
            this.resource = resource;
            this.parser = parser;
        }

        List<T> of(Snapshot snapshot) {
            var next = new HashMap<String, Version<T>>();
            for (CachedObject object : snapshot.all(resource.prefix(""))) {
                Version<T> known = versions.get(object.key());
                next.put(
                        object.key(),
                        known != null && known.revision() == object.revision()
                                ? known
                                : new Version<>(object.revision(), parse(object)));
            }
            versions = next;
            return next.values().stream().map(Version::value).filter(Objects::nonNull).toList();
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

    private record Built(List<Snapshot> from, RbacPolicy policy) {}

    private final Parsed<Role> clusterRoles;
    private final Parsed<Role> roles;
    private final Parsed<Binding> clusterRoleBindings;
    private final Parsed<Binding> roleBindings;
    private volatile @Nullable Built built;

    RbacObjects(Resources resources) {
        clusterRoles = new Parsed<>(resource(resources, "clusterroles"), Role::of);
        roles = new Parsed<>(resource(resources, "roles"), Role::of);
        clusterRoleBindings = new Parsed<>(resource(resources, "clusterrolebindings"), Binding::of);
        roleBindings = new Parsed<>(resource(resources, "rolebindings"), Binding::of);
    }

    private static Resource resource(Resources resources, String plural) {
        return resources.require(GROUP, "v1", plural);
    }

    RbacPolicy policy() {
        List<Snapshot> now =
                List.of(
                        clusterRoles.resource.cache().withOwnWrites(),
                        roles.resource.cache().withOwnWrites(),
                        clusterRoleBindings.resource.cache().withOwnWrites(),
                        roleBindings.resource.cache().withOwnWrites());
        Built current = built;
        return current != null && same(current.from(), now) ? current.policy() : build(now);
    }

    private static boolean same(List<Snapshot> some, List<Snapshot> others) {
        for (int i = 0; i < some.size(); i++) {
            if (!some.get(i).hasSameObjects(others.get(i))) {
                return false;
            }
        }
        return true;
    }

    private synchronized RbacPolicy build(List<Snapshot> now) {
        var bindings = new ArrayList<>(clusterRoleBindings.of(now.get(2)));
        bindings.addAll(roleBindings.of(now.get(3)));
        var policy = new RbacPolicy(clusterRoles.of(now.get(0)), roles.of(now.get(1)), bindings);
        built = new Built(now, policy);
        return policy;
    }
}
