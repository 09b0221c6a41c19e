package dev.kaptan.gateway.authorization;

import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;

/** Selects the authorizers that a server uses, and their order. */
@FunctionalInterface
public interface AuthorizerChainFactory {

    /** The Node authorizer followed by RBAC, like {@code --authorization-mode=Node,RBAC}. */
    AuthorizerChainFactory NODE_RBAC = List::of;

    /**
     * Builds the authorizer chain.
     *
     * @param node the Node authorizer
     * @param rbac the RBAC authorizer
     * @return the authorizers in order; the first one with an opinion decides
     */
    List<Authorizer> of(Authorizer node, Authorizer rbac);
}
