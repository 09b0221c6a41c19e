package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.openapi.OpenApiOperation.GroupVersionKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Builds the OpenAPI paths and operations of one kind. */
final class OpenApiPathBuilder {

    static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    private final Kind kind;
    private final Function<GroupVersionKind, String> definitions;
    private final String group;
    private final String tag;
    private final String base;
    private final GroupVersionKind own;

    /**
     * Creates a builder for one kind.
     *
     * @param definitions returns the definition name of a kind, or an empty string if it is unknown
     */
    OpenApiPathBuilder(Kind kind, Function<GroupVersionKind, String> definitions) {
        this.kind = kind;
        this.definitions = definitions;
        String camel = ApiGroupNames.camelCase(kind.group());
        this.group = capitalize(camel) + capitalize(kind.version());
        this.tag = camel + "_" + kind.version();
        this.base = ApiGroupNames.path(kind.group(), kind.version());
        this.own = new GroupVersionKind(kind.group(), kind.version(), kind.kind());
    }

    List<PathItem> all() {
        var items = new ArrayList<PathItem>();
        String scope = kind.namespaced() ? "Namespaced" : "";
        String collection =
                kind.namespaced()
                        ? base + "/namespaces/{namespace}/" + kind.plural()
                        : base + "/" + kind.plural();
        items.add(new PathItem(collection, common(false), collectionOperations(scope)));
        if (kind.namespaced() && kind.supportsVerb("list")) {
            items.add(
                    new PathItem(
                            base + "/" + kind.plural(),
                            OpenApiParameter.COMMON,
                            List.of(list(group + kind.kind() + "ForAllNamespaces"))));
        }
        items.add(new PathItem(collection + "/{name}", common(true), itemOperations(scope)));
        for (Subresource subresource : kind.subresources()) {
            items.add(
                    new PathItem(
                            collection + "/{name}/" + subresource.name(),
                            common(true),
                            subresourceOperations(scope, subresource)));
        }
        items.removeIf(item -> item.operations().isEmpty());
        return items;
    }

    private List<OpenApiParameter> common(boolean named) {
        var parameters = new ArrayList<OpenApiParameter>();
        if (named) {
            parameters.add(OpenApiParameter.NAME);
        }
        if (kind.namespaced()) {
            parameters.add(OpenApiParameter.NAMESPACE);
        }
        parameters.addAll(OpenApiParameter.COMMON);
        return parameters;
    }

    private List<OpenApiOperation> collectionOperations(String scope) {
        var operations = new ArrayList<OpenApiOperation>();
        if (kind.supportsVerb("list")) {
            operations.add(list(group + scope + kind.kind()));
        }
        if (kind.supportsVerb("create")) {
            operations.add(write("post", "create" + group + scope + kind.kind(), "create a"));
        }
        if (kind.supportsVerb("deletecollection")) {
            operations.add(
                    operation(
                            "delete",
                            "delete" + group + "Collection" + scope + kind.kind(),
                            "deletecollection",
                            "delete collection of " + kind.kind(),
                            joined(OpenApiParameter.DELETE, OpenApiParameter.LIST),
                            META + "DeleteOptions",
                            META + "Status"));
        }
        return operations;
    }

    private List<OpenApiOperation> itemOperations(String scope) {
        var operations = new ArrayList<OpenApiOperation>();
        String name = group + scope + kind.kind();
        if (kind.supportsVerb("get")) {
            operations.add(read(name, kind.definition(), own));
        }
        if (kind.supportsVerb("update")) {
            operations.add(write("put", "replace" + name, "replace the specified"));
        }
        if (kind.supportsVerb("patch")) {
            operations.add(patch(name, kind.definition(), own));
        }
        if (kind.supportsVerb("delete")) {
            operations.add(
                    operation(
                            "delete",
                            "delete" + name,
                            "delete",
                            "delete a " + kind.kind(),
                            OpenApiParameter.DELETE,
                            META + "DeleteOptions",
                            kind.returnsDeletedObject() ? kind.definition() : META + "Status"));
        }
        return operations;
    }

    private OpenApiOperation list(String name) {
        return operation(
                "get",
                "list" + name,
                "list",
                "list or watch objects of kind " + kind.kind(),
                OpenApiParameter.LIST,
                "",
                kind.definition() + "List");
    }

    private OpenApiOperation write(String method, String id, String verb) {
        return operation(
                method,
                id,
                method,
                verb + " " + kind.kind(),
                OpenApiParameter.WRITE,
                kind.definition(),
                kind.definition());
    }

    private OpenApiOperation read(String name, String definition, GroupVersionKind about) {
        return new OpenApiOperation(
                "get",
                "read" + name,
                "get",
                tag,
                "read the specified " + about.kind(),
                List.of(),
                "",
                definition,
                about);
    }

    private OpenApiOperation patch(String name, String definition, GroupVersionKind about) {
        return new OpenApiOperation(
                "patch",
                "patch" + name,
                "patch",
                tag,
                "partially update the specified " + about.kind(),
                OpenApiParameter.PATCH,
                META + "Patch",
                definition,
                about,
                kind.strategy().customSchema() == null);
    }

    private OpenApiOperation operation(
            String method,
            String id,
            String action,
            String description,
            List<OpenApiParameter> parameters,
            String request,
            String response) {
        return new OpenApiOperation(
                method, id, action, tag, description, parameters, request, response, own);
    }

    private List<OpenApiOperation> subresourceOperations(String scope, Subresource subresource) {
        var about =
                new GroupVersionKind(
                        subresource.group(), subresource.version(), subresource.kind());
        String name = group + scope + kind.kind() + capitalize(subresource.name());
        String definition = definitions.apply(about);
        if (definition.isEmpty() || subresource.name().equals("log")) {
            return streams(name, subresource, about);
        }
        var operations = new ArrayList<OpenApiOperation>();
        for (String verb : subresource.verbs()) {
            operations.add(
                    switch (verb) {
                        case "get" -> read(name, definition, about);
                        case "patch" -> patch(name, definition, about);
                        default ->
                                new OpenApiOperation(
                                        verb.equals("create") ? "post" : "put",
                                        (verb.equals("create") ? "create" : "replace") + name,
                                        verb.equals("create") ? "post" : "put",
                                        tag,
                                        verb + " " + subresource.name() + " of a " + kind.kind(),
                                        OpenApiParameter.WRITE,
                                        definition,
                                        definition,
                                        about);
                    });
        }
        return operations;
    }

    private List<OpenApiOperation> streams(
            String name, Subresource subresource, GroupVersionKind about) {
        boolean log = subresource.name().equals("log");
        var parameters =
                switch (subresource.name()) {
                    case "log" -> OpenApiParameter.LOG;
                    case "exec", "attach" -> OpenApiParameter.EXEC;
                    default -> List.<OpenApiParameter>of();
                };
        String rest = name.substring(group.length());
        return subresource.verbs().stream()
                .map(verb ->
                        new OpenApiOperation(
                                method(verb),
                                log
                                        ? "read" + name
                                        : "connect" + group + capitalize(method(verb)) + rest,
                                log ? "get" : "connect",
                                tag,
                                subresource.name() + " of the specified " + kind.kind(),
                                parameters,
                                "",
                                "",
                                about))
                .toList();
    }

    private static String method(String verb) {
        return switch (verb) {
            case "create" -> "post";
            case "update" -> "put";
            default -> verb;
        };
    }

    private static List<OpenApiParameter> joined(
            List<OpenApiParameter> some, List<OpenApiParameter> more) {
        var all = new ArrayList<>(some);
        all.addAll(more);
        return all;
    }

    private static String capitalize(String word) {
        return word.isEmpty()
                ? word
                : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
