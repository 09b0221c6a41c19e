package dev.kaptan.api.model.validation;

import java.util.Map;
import java.util.stream.Stream;

/** Warns about selectors that use a deprecated Node label. */
public final class DeprecatedNodeLabels {
    /** The label that replaces each beta label. */
    public static final Map<String, String> SUCCESSORS =
            Map.of(
                    "beta.kubernetes.io/arch",
                    "kubernetes.io/arch",
                    "beta.kubernetes.io/os",
                    "kubernetes.io/os",
                    "beta.kubernetes.io/instance-type",
                    "node.kubernetes.io/instance-type",
                    "failure-domain.beta.kubernetes.io/region",
                    "topology.kubernetes.io/region",
                    "failure-domain.beta.kubernetes.io/zone",
                    "topology.kubernetes.io/zone");

    private DeprecatedNodeLabels() {}

    /** Returns the advice for a deprecated label, or nothing. */
    public static Stream<String> advice(String label) {
        return Stream.ofNullable(
                switch (label) {
                    case "beta.kubernetes.io/arch", "beta.kubernetes.io/os" ->
                            replaced("v1.14", label);
                    case "app.kubernetes.io/created-by" -> "deprecated since v1.9";
                    case "scheduler.alpha.kubernetes.io/preferAvoidPods" ->
                            "deprecated since v1.22; use Taints and Tolerations instead";
                    case "node-role.kubernetes.io/master" ->
                            "use \"node-role.kubernetes.io/control-plane\" instead";
                    default -> SUCCESSORS.containsKey(label) ? replaced("v1.17", label) : null;
                });
    }

    private static String replaced(String since, String label) {
        return "deprecated since %s; use \"%s\" instead".formatted(since, SUCCESSORS.get(label));
    }

    /** Returns the warning for a field whose value is a label key. */
    public static Stream<String> ofKey(Field key) {
        return advice(key.text()).map(advice -> key.warning(key.text() + " is " + advice));
    }

    /** Returns the warnings for a node selector term or a label selector. */
    public static Stream<String> ofExpressions(Field term) {
        return term.get("matchExpressions").items().stream()
                .flatMap(expression -> ofKey(expression.get("key")));
    }
}
