package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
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
 * Checks a CRD's requested names against those accepted for other CRDs in its group. A conflicting
 * name is rejected, and the CRD keeps its previous one.
 */
final class CrdNameResolver {

    private final JsonNode desired;
    private final ObjectNode accepted;
    private final Set<String> resources = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private JsonStatusCondition condition =
            new JsonStatusCondition(
                    JsonStatusCondition.NAMES_ACCEPTED, true, "NoConflicts", "no conflicts found");

    /** Creates a resolver that checks {@code crd} against the other CRDs in its group. */
    CrdNameResolver(Crd crd, Collection<Crd> others) {
        this.desired = crd.spec().path("names");
        this.accepted =
                crd.acceptedNames() instanceof ObjectNode known ? known.deepCopy() : Json.object();
        others.stream()
                .filter(other -> other.group().equals(crd.group()))
                .filter(other -> !other.name().equals(crd.name()))
                .map(Crd::acceptedNames)
                .forEach(this::markTaken);
        decide();
    }

    private void markTaken(JsonNode names) {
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
        String name = desired.path(field).asString("");
        if (!name.equals(accepted.path(field).asString("")) && taken.contains(name)) {
            reject(reason, inUse(name));
        } else {
            copy(field);
        }
    }

    private void decideShortNames() {
        List<String> known = texts(accepted.path("shortNames")).toList();
        var conflicts = new ArrayList<String>();
        texts(desired.path("shortNames"))
                .filter(name -> !known.contains(name) && resources.contains(name))
                .forEach(name -> conflicts.add(inUse(name)));
        if (conflicts.isEmpty()) {
            copy("shortNames");
        } else {
            reject(
                    "ShortNamesConflict",
                    conflicts.size() == 1
                            ? conflicts.getFirst()
                            : "[" + String.join(", ", conflicts) + "]");
        }
    }

    private static String inUse(String name) {
        return "\"" + name + "\" is already in use";
    }

    private void reject(String reason, String message) {
        condition =
                new JsonStatusCondition(JsonStatusCondition.NAMES_ACCEPTED, false, reason, message);
    }

    private void copy(String field) {
        JsonNode value = desired.get(field);
        if (value == null) {
            accepted.remove(field);
        } else {
            accepted.set(field, value.deepCopy());
        }
    }

    ObjectNode acceptedNames() {
        return accepted;
    }

    JsonStatusCondition condition() {
        return condition;
    }
}
