package dev.kaptan.api.model.openapi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** {@code docs/kinds.md}: a row for each resource of upstream's stable versions. */
final class KindsDoc {

    private static final Set<String> ALL =
            Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update");

    /** What usual subresources have; others say what they take. */
    private static final Set<String> USUAL = Set.of("get", "patch", "update");

    /** It has a row of its own, and is part of many kinds. */
    private static final String PODS = "core.v1.PodTemplateSpec";

    private final ApiSurface upstream;
    private final ApiSurface own;
    private final UnsupportedApiList leftOut;

    KindsDoc(ApiSurface upstream, ApiSurface own, UnsupportedApiList leftOut) {
        this.upstream = upstream;
        this.own = own;
        this.leftOut = leftOut;
    }

    String text(String introduction) {
        var page = new StringBuilder(introduction);
        page.append("\n| kind | operations | parts | fields that do nothing, and why |\n");
        page.append("|---|---|---|---|\n");
        upstream.resources().keySet().stream()
                .filter(name -> !name.substring(name.indexOf(" ")).contains("/"))
                .forEach(name -> page.append(row(name)));
        page.append("\n## Why\n");
        for (int i = 0; i < leftOut.reasons().size(); i++) {
            page.append(i + 1).append(". ").append(leftOut.reasons().get(i)).append('\n');
        }
        return page.toString();
    }

    private String row(String name) {
        var type = upstream.resources().get(name).type();
        var kind = type.substring(type.lastIndexOf('.') + 1);
        var version = name.substring(0, name.indexOf(' '));
        return "| `%s` %s | %s | %s | %s |\n"
                .formatted(version, kind, operations(name, ALL), parts(name), fields(type));
    }

    private String operations(String name, Set<String> usual) {
        var wanted = upstream.resources().get(name).verbs();
        var served = new TreeSet<>(wanted);
        var resource = own.resources().get(name);
        served.retainAll(resource == null ? Set.of() : resource.verbs());
        var missing = new TreeSet<>(wanted);
        missing.removeAll(served);
        var text = served.equals(usual) ? "all" : String.join(", ", served);
        return missing.isEmpty()
                ? text
                : text
                        + missing.stream()
                                .map(verb -> verb + " (" + leftOut.reason(name, verb) + ")")
                                .collect(Collectors.joining(", ", "; not served: ", ""));
    }

    private String parts(String name) {
        return upstream.resources().keySet().stream()
                .filter(each -> each.startsWith(name + "/"))
                .map(each -> {
                    var operations = operations(each, USUAL);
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

    /** Fields within those that do nothing are left out. */
    private void collect(
            String type, String path, Set<String> above, Map<Integer, List<String>> found) {
        if (!above.add(type)) {
            return;
        }
        upstream.types()
                .getOrDefault(type, Map.of())
                .forEach((field, target) -> {
                    var reason = leftOut.reason(type, field);
                    if (reason != null) {
                        add(found, reason, "`" + path + field + "`");
                    } else if (target.equals(PODS)) {
                        add(found, 0, "those of Pods in `" + path + field + "`");
                    } else {
                        collect(target, path + field + ".", above, found);
                    }
                });
        above.remove(type);
    }

    private static void add(Map<Integer, List<String>> found, int reason, String what) {
        found.computeIfAbsent(reason, absent -> new ArrayList<>()).add(what);
    }
}
