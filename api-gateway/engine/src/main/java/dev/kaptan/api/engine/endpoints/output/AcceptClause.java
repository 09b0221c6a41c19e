package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.IncludeObjectPolicy;
import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.endpoints.output.OutputFormat.View;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One alternative of an Accept header. */
public record AcceptClause(String type, Map<String, String> parameters) {

    /** Parses an Accept header, and puts the most preferred alternative first. */
    public static List<AcceptClause> byPreference(String accept) {
        return Arrays.stream(accept.split(","))
                .map(AcceptClause::parse)
                .sorted(Comparator.comparingDouble(AcceptClause::quality).reversed())
                .toList();
    }

    private static AcceptClause parse(String text) {
        String[] parts = text.strip().split(";");
        var parameters = new TreeMap<String, String>();
        for (String part : Arrays.asList(parts).subList(1, parts.length)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parameters.put(
                        part.substring(0, equals).strip(), part.substring(equals + 1).strip());
            }
        }
        return new AcceptClause(parts[0].strip(), parameters);
    }

    private double quality() {
        try {
            return Double.parseDouble(parameters.getOrDefault("q", "1"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    @Nullable OutputFormat format() {
        Syntax syntax = syntax();
        View view = view();
        boolean served = syntax != Syntax.PROTOBUF || view != View.TABLE;
        return syntax == null || view == null || !served
                ? null
                : new OutputFormat(syntax, view, IncludeObjectPolicy.METADATA);
    }

    private @Nullable Syntax syntax() {
        return switch (type) {
            case "application/json", "*/*", "application/*", "" -> Syntax.JSON;
            case "application/yaml" -> Syntax.YAML;
            case "application/vnd.kubernetes.protobuf" -> Syntax.PROTOBUF;
            default -> null;
        };
    }

    private @Nullable View view() {
        if (!parameters.containsKey("as")) {
            return View.OBJECT;
        }
        if (!parameters.getOrDefault("g", "").equals("meta.k8s.io")
                || !parameters.getOrDefault("v", "").startsWith("v1")) {
            return null;
        }
        return switch (parameters.get("as")) {
            case "Table" -> View.TABLE;
            case "PartialObjectMetadata", "PartialObjectMetadataList" -> View.METADATA;
            default -> null;
        };
    }
}
