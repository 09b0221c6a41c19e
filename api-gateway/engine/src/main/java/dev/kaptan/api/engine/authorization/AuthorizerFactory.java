package dev.kaptan.api.engine.authorization;

import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;
import java.util.function.Function;

/** Creates the authorizer that makes all decisions of a server. */
@FunctionalInterface
public interface AuthorizerFactory {

    /** The Node authorizer followed by RBAC, like {@code --authorization-mode=Node,RBAC}. */
    AuthorizerFactory NODE_RBAC = nodeRbac(UnionAuthorizer::new);

    /** Like {@link #NODE_RBAC}, with another way to combine authorizers. */
    static AuthorizerFactory nodeRbac(Function<List<Authorizer>, Authorizer> union) {
        return (node, rbac, added) -> AddedAuthorizers.around(List.of(node, rbac), added, union);
    }

    /**
     * Combines the authorizers.
     *
     * @param added the plugins, which never throw; {@link AddedAuthorizers#around} gives their
     *     place
     */
    Authorizer create(Authorizer node, Authorizer rbac, List<Authorizer> added);
}
