package dev.kaptan.api.model.openapi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Generates {@code docs/reference/kinds.md} for upstream's stable versions. The kinds of a version
 * share a row if they do not differ.
 */
final class KindsDoc {

    private static final Set<String> ALL =
            Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update");

    /** The verbs of a typical subresource. For others, the verbs are listed. */
    private static final Set<String> DEFAULT_SUBRESOURCE_VERBS = Set.of("get", "patch", "update");

    /** This type has its own row, because many kinds embed it. */
    private static final String PODS = "core.v1.PodTemplateSpec";

    private final ApiSurface upstream;
    private final ApiSurface own;
    private final UnsupportedApiList apiList;

    KindsDoc(ApiSurface upstream, ApiSurface own, UnsupportedApiList apiList) {
        this.upstream = upstream;
        this.own = own;
        this.apiList = apiList;
    }

    String text(String introduction) {
        var page = new StringBuilder(introduction);
        page.append("\n| Kind | Verbs | Subresources | Fields without effect |\n");
        page.append("|---|---|---|---|\n");
        upstream.resources().keySet().stream()
                .filter(name -> !name.substring(name.indexOf(" ")).contains("/"))
                .collect(
                        Collectors.groupingBy(
                                this::row,
                                LinkedHashMap::new,
                                Collectors.mapping(this::kind, Collectors.joining(", "))))
                .forEach((row, kinds) -> page.append(row.markdown(kinds)));
        page.append("\n## Reasons\n\n");
        for (int i = 0; i < apiList.reasons().size(); i++) {
            page.append(i + 1).append(". ").append(apiList.reasons().get(i)).append('\n');
        }
        return page.toString();
    }

    private record Row(String version, String verbs, String subresources, String fields) {
        String markdown(String kinds) {
            return "| `%s` %s | %s | %s | %s |\n"
                    .formatted(version, kinds, verbs, subresources, fields);
        }
    }

    private Row row(String name) {
        return new Row(
                name.substring(0, name.indexOf(' ')),
                operations(name, ALL),
                subresources(name),
                fields(upstream.resources().get(name).type()));
    }

    private String kind(String name) {
        var type = upstream.resources().get(name).type();
        return type.substring(type.lastIndexOf('.') + 1);
    }

    private String operations(String name, Set<String> usual) {
        var desired = upstream.resources().get(name).verbs();
        var served = new TreeSet<>(desired);
        var resource = own.resources().get(name);
        served.retainAll(resource == null ? Set.of() : resource.verbs());
        var missing = new TreeSet<>(desired);
        missing.removeAll(served);
        var text = served.equals(usual) ? "all" : String.join(", ", served);
        return missing.isEmpty()
                ? text
                : text
                        + missing.stream()
                                .map(verb -> verb + " (" + apiList.reason(name, verb) + ")")
                                .collect(Collectors.joining(", ", "; not served: ", ""));
    }

    private String subresources(String name) {
        return upstream.resources().keySet().stream()
                .filter(each -> each.startsWith(name + "/"))
                .map(each -> {
                    var operations = operations(each, DEFAULT_SUBRESOURCE_VERBS);
                    var part = "`" + each.substring(name.length() + 1) + "`";
                    return operations.equals("all") || operations.equals("connect")
                            ? part
                            : part + " (" + operations + ")";
                })
                .collect(Collectors.joining(", "));
    }

    private String fields(String type) {
        SortedMap<Integer, List<String>> found = new TreeMap<>();
        collect(type, "", new HashSet<>(), found);
        return found.entrySet().stream()
                .map(each ->
                        String.join(", ", each.getValue())
                                + (each.getKey() == 0 ? "" : " (" + each.getKey() + ")"))
                .collect(Collectors.joining("; "));
    }

    /** Names the siblings of one reason together. Skips fields within fields without effect. */
    private void collect(
            String type, String path, Set<String> above, Map<Integer, List<String>> found) {
        if (!above.add(type)) {
            return;
        }
        var siblings = new TreeMap<Integer, List<String>>();
        upstream.types()
                .getOrDefault(type, Map.of())
                .forEach((field, target) -> {
                    var reason = apiList.reason(type, field);
                    if (reason != null) {
                        add(siblings, reason, field);
                    } else if (target.equals(PODS)) {
                        add(found, 0, "Pod fields in `" + path + field + "`");
                    } else {
                        collect(target, path + field + ".", above, found);
                    }
                });
        siblings.forEach((reason, fields) -> {
            var names = String.join(", ", fields);
            add(found, reason, "`" + path + (fields.size() == 1 ? names : "{" + names + "}") + "`");
        });
        above.remove(type);
    }

    private static void add(Map<Integer, List<String>> found, int reason, String what) {
        found.computeIfAbsent(reason, absent -> new ArrayList<>()).add(what);
    }
}
