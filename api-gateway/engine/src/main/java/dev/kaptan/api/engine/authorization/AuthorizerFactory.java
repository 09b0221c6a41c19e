package dev.kaptan.api.engine.authorization;

import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;

/** Creates the authorizer that makes all decisions of a server. */
@FunctionalInterface
public interface AuthorizerFactory {

    /** The Node authorizer followed by RBAC, like {@code --authorization-mode=Node,RBAC}. */
    AuthorizerFactory NODE_RBAC =
            (node, rbac, added) -> AddedAuthorizers.around(List.of(node, rbac), added);

    /**
     * Combines the authorizers.
     *
     * @param added the plugins, which never throw; {@link AddedAuthorizers#comeLast} gives their
     *     place
     */
    Authorizer create(Authorizer node, Authorizer rbac, List<Authorizer> added);
}
