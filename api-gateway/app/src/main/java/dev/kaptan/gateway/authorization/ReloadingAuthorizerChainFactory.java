package dev.kaptan.gateway.authorization;

import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.authorization.UnionAuthorizer;
import dev.kaptan.gateway.reload.DerivedValue;
import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;
import java.util.function.Supplier;

/** Delegates to the authorizers in the current version of the configuration file. */
public record ReloadingAuthorizerChainFactory(Supplier<AuthorizerChainFactory> current)
        implements AuthorizerChainFactory {

    @Override
    public List<Authorizer> of(Authorizer node, Authorizer rbac) {
        var all = new DerivedValue<>(current, order -> new UnionAuthorizer(order.of(node, rbac)));
        return List.of((user, request) -> all.get().authorize(user, request));
    }
}
