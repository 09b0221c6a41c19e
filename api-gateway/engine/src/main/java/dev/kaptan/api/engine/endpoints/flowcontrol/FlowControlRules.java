package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A snapshot of all FlowSchemas and priority levels, as <a
 * href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and
 * Fairness</a> defines them. Immutable; a change creates a new instance.
 */
public final class FlowControlRules {

    /** Rules without any FlowSchema. */
    public static final FlowControlRules NONE = new FlowControlRules(List.of(), List.of());

    private record SchemaWithLevel(FlowSchema schema, PriorityLevel level) {}

    private final List<PriorityLevel> levels;
    private final List<SchemaWithLevel> schemas;

    FlowControlRules(Collection<FlowSchema> schemas, Collection<PriorityLevel> levels) {
        this.levels = List.copyOf(levels);
        Map<String, PriorityLevel> byName =
                levels.stream().collect(Collectors.toMap(PriorityLevel::name, Function.identity()));
        var known = new ArrayList<SchemaWithLevel>();
        for (FlowSchema schema : schemas) {
            PriorityLevel level = byName.get(schema.level());
            if (level != null) {
                known.add(new SchemaWithLevel(schema, level));
            }
        }
        known.sort(
                Comparator.comparingInt((SchemaWithLevel entry) -> entry.schema().precedence())
                        .thenComparing(entry -> entry.schema().name()));
        this.schemas = List.copyOf(known);
    }

    /** Parses the stored objects. */
    public static FlowControlRules of(List<ObjectNode> schemas, List<ObjectNode> levels) {
        return new FlowControlRules(
                schemas.stream().map(FlowSchema::of).toList(),
                levels.stream().map(PriorityLevel::of).toList());
    }

    public List<PriorityLevel> levels() {
        return levels;
    }

    /**
     * Classifies a request by the first matching FlowSchema. A schema whose priority level does not
     * exist matches nothing.
     *
     * @return null if no schema matches, which the mandatory {@code catch-all} schema normally
     *     prevents
     */
    public @Nullable RequestClassification classify(User user, RequestInfo request) {
        for (SchemaWithLevel entry : schemas) {
            FlowSchema schema = entry.schema();
            if (schema.matches(user, request)) {
                return new RequestClassification(
                        entry.level(),
                        schema.name(),
                        schema.uid(),
                        schema.distinguisher().flow(user, request));
            }
        }
        return null;
    }
}
