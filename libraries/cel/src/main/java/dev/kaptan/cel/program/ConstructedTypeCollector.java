package dev.kaptan.cel.program;

import com.google.common.collect.ImmutableSet;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelStruct;
import dev.cel.common.ast.CelExprVisitor;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the object types that a mutation expression constructs, such as {@code JSONPatch} and
 * {@code Object.spec}. An {@code Object} type gets whichever fields the expression sets, regardless
 * of the resource's schema.
 */
final class ConstructedTypeCollector extends CelExprVisitor {

    private static final String PATCH = "JSONPatch";
    private static final String OBJECT = "Object";

    private final Map<String, Set<String>> fields = new HashMap<>();

    private ConstructedTypeCollector() {}

    /** Returns the types by name. */
    static Map<String, CelType> of(CelAbstractSyntaxTree parsed) {
        var visitor = new ConstructedTypeCollector();
        visitor.visit(parsed.getExpr());
        var types = new HashMap<String, CelType>();
        types.put(PATCH, patch());
        visitor.fields.forEach((name, set) ->
                types.put(
                        name,
                        StructType.create(
                                name,
                                ImmutableSet.copyOf(set),
                                field -> Optional.of(SimpleType.DYN))));
        return types;
    }

    private static CelType patch() {
        return StructType.create(
                PATCH,
                ImmutableSet.of("op", "path", "from", "value"),
                field -> Optional.of(field.equals("value") ? SimpleType.DYN : SimpleType.STRING));
    }

    @Override
    protected void visit(CelExpr expr, CelStruct struct) {
        String name = struct.messageName();
        if (name.equals(OBJECT) || name.startsWith(OBJECT + ".")) {
            Set<String> known = fields.computeIfAbsent(name, absent -> new HashSet<>());
            struct.entries().forEach(entry -> known.add(entry.fieldKey()));
        }
        super.visit(expr, struct);
    }
}
