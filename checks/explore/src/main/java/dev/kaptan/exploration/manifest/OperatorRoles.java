package dev.kaptan.exploration.manifest;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles that an operator ships, bound to its ServiceAccount in the namespace of the run.
 *
 * @param account the name of the ServiceAccount
 * @param user the administrator if there are no roles
 * @param objects the roles and bindings, also those of other accounts
 * @param rules the rules of the roles that are bound to the operator
 */
public record OperatorRoles(
        String account, User user, List<Manifest> objects, List<PolicyRule> rules) {

    private static final String GROUP = "rbac.authorization.k8s.io";

    static OperatorRoles none(String account) {
        return new OperatorRoles(account, InMemoryApiServer.ADMINISTRATOR, List.of(), List.of());
    }

    /**
     * The operator is the preferred ServiceAccount if that has a binding, or else the one with the
     * most. Without any, it gets all roles.
     *
     * @throws UserException if there is no role
     */
    static OperatorRoles of(List<Manifest> manifests, String namespace, String preferred) {
        var roles =
                manifests.stream().filter(each -> each.kind().matches("(Cluster)?Role")).toList();
        if (roles.isEmpty()) {
            throw new UserException("--rbac has no Role or ClusterRole");
        }
        var given =
                manifests.stream()
                        .filter(each -> each.kind().matches("(Cluster)?RoleBinding"))
                        .toList();
        var account =
                given.stream()
                        .flatMap(OperatorRoles::serviceAccounts)
                        .collect(
                                Collectors.groupingBy(
                                        name -> name, LinkedHashMap::new, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .max(
                                Comparator.comparing((Map.Entry<String, Long> each) ->
                                                each.getKey().equals(preferred))
                                        .thenComparing(Map.Entry::getValue))
                        .map(Map.Entry::getKey)
                        .orElse(null);
        var name = Objects.requireNonNullElse(account, preferred);
        var bindings =
                (account == null
                                ? roles.stream().map(role -> bindingOf(role, name))
                                : given.stream())
                        .map(each ->
                                each.with(binding ->
                                        accountsIn(binding)
                                                .forEach(subject ->
                                                        subject.put("namespace", namespace))))
                        .toList();
        var own =
                bindings.stream()
                        .filter(each -> serviceAccounts(each).anyMatch(name::equals))
                        .toList();
        var rules =
                roles.stream()
                        .filter(role -> own.stream().anyMatch(each -> binds(each, role)))
                        .flatMap(role -> PolicyRule.all(role.object()).stream())
                        .toList();

        var objects =
                Stream.concat(roles.stream(), bindings.stream())
                        .flatMap(each -> placed(each, namespace))
                        .toList();
        return new OperatorRoles(name, User.serviceAccount(namespace, name), objects, rules);
    }

    private static Stream<ObjectNode> accountsIn(ObjectNode binding) {
        return Json.objectsAt(binding, "subjects").stream()
                .filter(each -> Json.text(each, "kind").equals("ServiceAccount"));
    }

    private static Stream<String> serviceAccounts(Manifest binding) {
        return accountsIn(binding.object()).map(each -> Json.text(each, "name"));
    }

    private static Manifest bindingOf(Manifest role, String account) {
        var binding =
                Json.object().put("apiVersion", GROUP + "/v1").put("kind", role.kind() + "Binding");
        binding.set("metadata", role.object().path("metadata"));
        binding.putObject("roleRef")
                .put("apiGroup", GROUP)
                .put("kind", role.kind())
                .put("name", role.name());
        binding.putArray("subjects").addObject().put("kind", "ServiceAccount").put("name", account);
        return new Manifest(role.source(), binding);
    }

    private static boolean binds(Manifest binding, Manifest role) {
        return Json.text(binding.object(), "roleRef", "kind").equals(role.kind())
                && Json.text(binding.object(), "roleRef", "name").equals(role.name());
    }

    /** A Role applies where it says, and in the operator's namespace. */
    private static Stream<Manifest> placed(Manifest manifest, String namespace) {
        var namespaces =
                manifest.kind().startsWith("Cluster")
                        ? Stream.of("")
                        : Stream.of(namespace, manifest.namespace())
                                .filter(each -> !each.isEmpty())
                                .distinct();
        return namespaces.map(each -> manifest.inNamespace(each));
    }
}
