package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;

import org.jspecify.annotations.Nullable;

/** An object that declares listeners, which is a Gateway or a ListenerSet. */
public record ListenerOwner(String kind, ObjectKey key) {
    private static final String GATEWAY = "Gateway";
    private static final String LISTENER_SET = "ListenerSet";

    public static ListenerOwner of(Gateway gateway) {
        return new ListenerOwner(GATEWAY, ObjectKey.of(gateway));
    }

    public static ListenerOwner of(ListenerSet set) {
        return new ListenerOwner(LISTENER_SET, ObjectKey.of(set));
    }

    /** Returns the object that a route refers to, or null if it is of another kind. */
    public static @Nullable ListenerOwner of(GatewayRoute route, ParentReference parent) {
        return of(
                parent.getGroup(),
                parent.getKind(),
                requireNonNullElse(parent.getNamespace(), route.namespace()),
                parent.getName());
    }

    /** Returns the object that a ListenerSet refers to, or null if it is of another kind. */
    static @Nullable ListenerOwner parentOf(ListenerSet set) {
        var parent = set.getSpec() == null ? null : set.getSpec().getParentRef();
        return parent == null
                ? null
                : of(
                        parent.getGroup(),
                        parent.getKind(),
                        requireNonNullElse(parent.getNamespace(), set.getMetadata().getNamespace()),
                        parent.getName());
    }

    private static @Nullable ListenerOwner of(
            @Nullable String group, @Nullable String kind, String namespace, String name) {
        var named = requireNonNullElse(kind, GATEWAY);
        return (group == null || group.equals(GatewayReferenceResolver.GROUP))
                        && (named.equals(GATEWAY) || named.equals(LISTENER_SET))
                ? new ListenerOwner(named, new ObjectKey(namespace, name))
                : null;
    }

    /** Returns the key of the {@link AddressClaims} of an object that attaches to this one. */
    String claim() {
        return AddressClaims.parent(kind, namespace(), key.name());
    }

    public boolean isGateway() {
        return kind.equals(GATEWAY);
    }

    String namespace() {
        return key.requiredNamespace();
    }
}
