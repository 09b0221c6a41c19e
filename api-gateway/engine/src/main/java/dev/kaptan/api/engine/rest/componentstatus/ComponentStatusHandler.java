package dev.kaptan.api.engine.rest.componentstatus;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader.ComponentCheckResult;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves ComponentStatus requests by checking the components on each request. */
public final class ComponentStatusHandler {

    private static final String STORE = "etcd-0";

    private final Supplier<String> storeFailure;
    private final ComponentHealthReader healthReader;
    private final ResponseEncoder encoder;

    /**
     * Creates the handler.
     *
     * @param storeFailure supplies the store's error; empty if it is healthy
     */
    public ComponentStatusHandler(
            Supplier<String> storeFailure,
            ComponentHealthReader healthReader,
            ResponseEncoder encoder) {
        this.storeFailure = storeFailure;
        this.healthReader = healthReader;
        this.encoder = encoder;
    }

    /** Returns whether the kind is ComponentStatus. */
    public static boolean handles(Kind kind) {
        return kind.group().isEmpty() && kind.kind().equals("ComponentStatus");
    }

    public ApiResponse serve(Kind kind, ApiRequest request) {
        var format = OutputFormat.negotiate(kind, request);
        if (request.info().verb().equals("list")) {
            return encoder.computedList(kind, selected(kind, request), format);
        }
        var name = request.info().name();
        return all().filter(each -> each.name().equals(name))
                .map(each -> encoder.object(200, kind, tree(kind, each), format, List.of()))
                .findFirst()
                .orElseThrow(() -> ApiException.notFound(kind.group(), kind.plural(), name));
    }

    private List<ObjectNode> selected(Kind kind, ApiRequest request) {
        try {
            var labels = LabelSelector.parse(request.query().first("labelSelector"));
            var fields = FieldSelector.parse(request.query().first("fieldSelector"), kind);
            return all().sorted(Comparator.comparing(ComponentCheckResult::name))
                    .map(each -> tree(kind, each))
                    .filter(each -> labels.matches(Json.at(each, "metadata", "labels")))
                    .filter(each -> fields.matches(each, kind))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private Stream<ComponentCheckResult> all() {
        var failure = storeFailure.get();
        var store =
                new ComponentCheckResult(
                        STORE, failure.isEmpty(), failure.isEmpty() ? "ok" : failure);
        return Stream.concat(Stream.of(store), healthReader.read().stream());
    }

    private static ObjectNode tree(Kind kind, ComponentCheckResult component) {
        ObjectNode tree = Json.object();
        tree.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        tree.putObject("metadata").put("name", component.name());
        tree.putArray("conditions")
                .addObject()
                .put("type", "Healthy")
                .put("status", component.healthy() ? "True" : "False")
                .put("message", component.message());
        return tree;
    }
}
