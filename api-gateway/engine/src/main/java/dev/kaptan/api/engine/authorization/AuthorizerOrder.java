package dev.kaptan.api.engine.authorization;

import java.util.List;

/** Which authorizers a server asks, and in which order. */
@FunctionalInterface
public interface AuthorizerOrder {

    /** Upstream's usual {@code Node,RBAC}. */
    AuthorizerOrder USUAL = List::of;

    /**
     * @param node the rights of nodes
     * @param rbac the rights by roles
     * @return all that are asked; the first that has an opinion decides
     */
    List<Authorizer> of(Authorizer node, Authorizer rbac);
}
