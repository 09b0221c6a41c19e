package dev.kaptan.controller.policystatus;

import dev.kaptan.cel.library.AuthorizationCheck;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.schema.SchemaType;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.controller.policystatus.PublishedSchemas.GroupVersionKind;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ExpressionWarning;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.NamedRuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicySpec;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compiles a policy's validations against the schemas of the kinds that it matches, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#type-checking">upstream</a>
 * does. Rules with wildcards are not checked.
 */
final class PolicyTypeChecker {

    private static final int MAX_KINDS = 10;
    private static final Set<String> SCALARS = Set.of("bool", "int", "uint", "double", "string");

    private static final Comparator<GroupVersionKind> ORDER =
            Comparator.comparing(GroupVersionKind::group)
                    .thenComparing(GroupVersionKind::version)
                    .thenComparing(GroupVersionKind::kind);

    private final ValidatingAdmissionPolicySpec policy;
    private final PublishedSchemas schemas;

    PolicyTypeChecker(ValidatingAdmissionPolicySpec policy, PublishedSchemas schemas) {
        this.policy = policy;
        this.schemas = schemas;
    }

    List<ExpressionWarning> warnings() throws InterruptedException {
        var environments = environments();
        var warnings = new ArrayList<ExpressionWarning>();
        int index = 0;
        for (var validation : policy.getValidations()) {
            String path = "spec.validations[" + index++ + "].";
            check(path + "expression", validation.getExpression(), environments, warnings);
            check(
                    path + "messageExpression",
                    validation.getMessageExpression(),
                    environments,
                    warnings);
        }
        return warnings;
    }

    private static void check(
            String path,
            @Nullable String expression,
            Map<GroupVersionKind, ExpressionEnvironment> environments,
            List<ExpressionWarning> warnings) {
        if (expression == null || expression.isEmpty()) {
            return;
        }
        var errors = new ArrayList<String>();
        environments.forEach((kind, environment) -> {
            try {
                var unused = environment.compile(expression);
            } catch (CompileException e) {
                errors.add(kind + ": " + e.issues() + "\n");
            }
        });
        if (!errors.isEmpty()) {
            warnings.add(new ExpressionWarning(path, String.join("\n", errors)));
        }
    }

    private Map<GroupVersionKind, ExpressionEnvironment> environments()
            throws InterruptedException {
        DeclaredType parameters = parameters();
        var environments = new LinkedHashMap<GroupVersionKind, ExpressionEnvironment>();
        for (GroupVersionKind kind : matchedKinds()) {
            DeclaredType object = typeOf(kind, kind.kind());
            if (object != null) {
                environments.put(kind, environment(object, parameters));
            }
        }
        return environments;
    }

    private SortedSet<GroupVersionKind> matchedKinds() throws InterruptedException {
        var kinds = new TreeSet<>(ORDER);
        if (policy.getMatchConstraints() != null) {
            for (var rule : policy.getMatchConstraints().getResourceRules()) {
                addKinds(rule, kinds);
            }
        }
        return kinds;
    }

    private void addKinds(NamedRuleWithOperations rule, Set<GroupVersionKind> kinds)
            throws InterruptedException {
        for (String group : concrete(rule.getApiGroups())) {
            for (String version : concrete(rule.getApiVersions())) {
                for (String resource : concrete(rule.getResources())) {
                    var kind =
                            kinds.size() < MAX_KINDS
                                    ? schemas.kindOf(group, version, resource)
                                    : null;
                    if (kind != null) {
                        kinds.add(kind);
                    }
                }
            }
        }
    }

    /** Leaves out wildcards, subresources, and names that cannot be part of a URL. */
    private static List<String> concrete(List<String> names) {
        return names.stream().filter(PolicyTypeChecker::isConcrete).sorted().toList();
    }

    private static boolean isConcrete(String name) {
        return name.matches("|\\w[-.\\w]*");
    }

    private @Nullable DeclaredType parameters() throws InterruptedException {
        var kind = policy.getParamKind();
        if (kind == null) {
            return null;
        }
        int slash = kind.getApiVersion().indexOf('/');
        String group = kind.getApiVersion().substring(0, Math.max(0, slash));
        return typeOf(
                new GroupVersionKind(
                        group, kind.getApiVersion().substring(slash + 1), kind.getKind()),
                kind.getKind() + "Params");
    }

    private @Nullable DeclaredType typeOf(GroupVersionKind kind, String typeName)
            throws InterruptedException {
        ObjectNode schema = schemas.schemaOf(kind);
        SchemaType type = schema == null ? null : SchemaType.of(schema, typeName, true);
        return type == null ? null : type.declared();
    }

    /** Leaves {@code request} untyped, because the API server has already checked its uses. */
    private ExpressionEnvironment environment(
            DeclaredType object, @Nullable DeclaredType parameters) {
        var declared =
                new HashMap<>(
                        Map.of(
                                "object",
                                object,
                                "oldObject",
                                object,
                                "namespaceObject",
                                DeclaredType.DYN,
                                "request",
                                DeclaredType.DYN,
                                "authorizer",
                                DeclaredType.named(AuthorizationCheck.AUTHORIZER),
                                "authorizer.requestResource",
                                DeclaredType.named(AuthorizationCheck.RESOURCE)));
        if (parameters != null) {
            declared.put("params", parameters);
        }
        var variables = new HashMap<String, DeclaredType>();
        for (var variable : policy.getVariables()) {
            variables.put(
                    variable.getName(),
                    resultType(variable.getExpression(), withVariables(declared, variables)));
        }
        return withVariables(declared, variables);
    }

    private static ExpressionEnvironment withVariables(
            Map<String, DeclaredType> declared, Map<String, DeclaredType> variables) {
        var all = new HashMap<>(declared);
        all.put("variables", DeclaredType.object("kubernetes.variables", variables, 0));
        return new ExpressionEnvironment(all);
    }

    /** As upstream, an error in a variable causes no warning. */
    private static DeclaredType resultType(String expression, ExpressionEnvironment environment) {
        try {
            String type = environment.compile(expression).resultType();
            return SCALARS.contains(type) ? DeclaredType.scalar(type, 0, 1) : DeclaredType.DYN;
        } catch (CompileException e) {
            return DeclaredType.DYN;
        }
    }
}
