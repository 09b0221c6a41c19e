package dev.kaptan.exploration.property;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.gateway.AccessRecorder;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records the operator's requests, and those that its roles do not allow. A denied request is
 * executed anyway, so that one missing permission hides neither the next nor any other bug.
 * Thread-safe.
 */
public final class PermissionRecorder {

    private final AccessRecorder accesses = new AccessRecorder();
    private final Map<String, Denial> denials = Collections.synchronizedMap(new LinkedHashMap<>());
    private volatile String check = Property.PERMISSIONS.id();

    /**
     * @param check the ID of the check or property in which it first occurred
     */
    record Denial(String permission, String message, String check) {}

    /** Observes the cluster of a run. */
    public void attach(TestCluster cluster) {
        cluster.gateway().add(accesses);
        cluster.gateway()
                .overrideDenials((request, denial) -> {
                    if (!check.equals(LifecycleChecks.NAMESPACE_CHECK)) {
                        var info = request.info();
                        var permission =
                                info.resourceRequest()
                                        ? info.verb()
                                                + " "
                                                + request.resource()
                                                + (info.apiGroup().isEmpty()
                                                        ? ""
                                                        : "." + info.apiGroup())
                                        : info.verb() + " " + info.path();
                        denials.putIfAbsent(
                                permission,
                                new Denial(permission, String.valueOf(denial.getMessage()), check));
                    }
                });
    }

    void beginCheck(String id) {
        check = id;
    }

    List<Denial> denials() {
        return List.copyOf(denials.values());
    }

    /** Returns the verbs that no request has needed, one line for each resource. */
    List<String> unused(List<PolicyRule> rules) {
        var requests = accesses.requestsOf(Caller.OPERATOR);
        return rules.stream()
                .flatMap(rule -> rule.unusedBy(requests).stream())
                .distinct()
                .map(each -> each.split(" ", 2))
                .collect(
                        Collectors.groupingBy(
                                each -> each[1],
                                TreeMap::new,
                                Collectors.mapping(each -> each[0], Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }
}
