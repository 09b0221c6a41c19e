package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.extension.CrdCondition;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that a definition asks for, beside those that others in its group have. A name that is
 * taken is refused, and the definition keeps the one it had.
 */
final class CrdNameResolver {

    private final JsonNode wanted;
    private final ObjectNode accepted;
    private final Set<String> resources = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private CrdCondition condition =
            new CrdCondition(
                    CrdCondition.NAMES_ACCEPTED, true, "NoConflicts", "no conflicts found");

    /**
     * @param others definitions, of which only those in the same group count
     */
    CrdNameResolver(Crd definition, Collection<Crd> others) {
        this.wanted = definition.spec().path("names");
        this.accepted =
                definition.acceptedNames() instanceof ObjectNode known
                        ? known.deepCopy()
                        : Json.object();
        others.stream()
                .filter(other -> other.group().equals(definition.group()))
                .filter(other -> !other.name().equals(definition.name()))
                .map(Crd::acceptedNames)
                .forEach(this::take);
        decide();
    }

    private void take(JsonNode names) {
        resources.add(names.path("plural").asString(""));
        resources.add(names.path("singular").asString(""));
        texts(names.path("shortNames")).forEach(resources::add);
        kinds.add(names.path("kind").asString(""));
        kinds.add(names.path("listKind").asString(""));
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString(""));
    }

    private void decide() {
        decide("plural", "PluralConflict", resources);
        decide("singular", "SingularConflict", resources);
        decideShortNames();
        decide("kind", "KindConflict", kinds);
        decide("listKind", "ListKindConflict", kinds);
        copy("categories");
    }

    private void decide(String field, String reason, Set<String> taken) {
        String name = wanted.path(field).asString("");
        if (!name.equals(accepted.path(field).asString("")) && taken.contains(name)) {
            refuse(reason, inUse(name));
        } else {
            copy(field);
        }
    }

    private void decideShortNames() {
        List<String> known = texts(accepted.path("shortNames")).toList();
        var conflicts = new ArrayList<String>();
        texts(wanted.path("shortNames"))
                .filter(name -> !known.contains(name) && resources.contains(name))
                .forEach(name -> conflicts.add(inUse(name)));
        if (conflicts.isEmpty()) {
            copy("shortNames");
        } else {
            refuse(
                    "ShortNamesConflict",
                    conflicts.size() == 1
                            ? conflicts.getFirst()
                            : "[" + String.join(", ", conflicts) + "]");
        }
    }

    private static String inUse(String name) {
        return "\"" + name + "\" is already in use";
    }

    private void refuse(String reason, String message) {
        condition =
                new CrdCondition(CrdCondition.NAMES_ACCEPTED, false, reason, message);
    }

    private void copy(String field) {
        JsonNode value = wanted.get(field);
        if (value == null) {
            accepted.remove(field);
        } else {
            accepted.set(field, value.deepCopy());
        }
    }

    ObjectNode acceptedNames() {
        return accepted;
    }

    CrdCondition condition() {
        return condition;
    }
}
