package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What upstream asks of the spec of a ResourceClaim. Expressions are not compiled. */
final class ResourceClaimValidation {

    /** Upstream's limits. The scheduler's work grows with them. */
    private static final int MOST = 32;

    private static final int MOST_ALTERNATIVES = 8;
    private static final int MOST_TOLERATIONS = 16;

    private final FieldErrors errors = new FieldErrors();

    /** Names of requests, and of alternatives as {@code request/alternative}. */
    private final Set<String> names = new HashSet<>();

    private ResourceClaimValidation() {}

    static List<Cause> check(JsonNode claimSpec, String path) {
        var rules = new ResourceClaimValidation();
        rules.devices(claimSpec.path("devices"), path + ".devices");
        return rules.errors.causes();
    }

    private void atMost(int most, JsonNode holder, String list, String path) {
        int size = holder.path(list).size();
        if (size > most) {
            errors.tooMany(path + "." + list, size, most);
        }
    }

    private void devices(JsonNode devices, String path) {
        atMost(MOST, devices, "requests", path);
        atMost(MOST, devices, "constraints", path);
        atMost(MOST, devices, "config", path);
        List<ObjectNode> requests = Json.objectsAt(devices, "requests");
        for (int i = 0; i < requests.size(); i++) {
            request(requests.get(i), path + ".requests[" + i + "]");
        }
        List<ObjectNode> constraints = Json.objectsAt(devices, "constraints");
        for (int i = 0; i < constraints.size(); i++) {
            ObjectNode constraint = constraints.get(i);
            String place = path + ".constraints[" + i + "]";
            references(constraint.path("requests"), place + ".requests");
            if (!constraint.has("matchAttribute") && !constraint.has("distinctAttribute")) {
                errors.required(place + ".matchAttribute");
            }
        }
        List<ObjectNode> configurations = Json.objectsAt(devices, "config");
        for (int i = 0; i < configurations.size(); i++) {
            references(
                    configurations.get(i).path("requests"), path + ".config[" + i + "].requests");
        }
    }

    private void request(ObjectNode request, String path) {
        String name = Json.text(request, "name");
        named(name, name, path);
        atMost(MOST_ALTERNATIVES, request, "firstAvailable", path);
        List<ObjectNode> alternatives = Json.objectsAt(request, "firstAvailable");
        boolean exactly = request.has("exactly");
        String one = "exactly one of `exactly` or `firstAvailable` is required";
        if (exactly && !alternatives.isEmpty()) {
            errors.invalidValue(path, "null", one + ", but multiple fields are set");
        } else if (exactly) {
            count(request.path("exactly"), path + ".exactly");
        } else if (alternatives.isEmpty()) {
            errors.required(path, one);
        }
        for (int i = 0; i < alternatives.size(); i++) {
            String place = path + ".firstAvailable[" + i + "]";
            String alternative = Json.text(alternatives.get(i), "name");
            named(name + "/" + alternative, alternative, place);
            count(alternatives.get(i), place);
        }
    }

    private void named(String wholeName, String name, String path) {
        if (!names.add(wholeName)) {
            errors.duplicate(path + ".name", name);
        }
    }

    private void count(JsonNode request, String path) {
        atMost(MOST, request, "selectors", path);
        atMost(MOST_TOLERATIONS, request, "tolerations", path);
        long count = request.path("count").asLong(0);
        boolean all = request.path("allocationMode").asString("").equals("All");
        if (all && count != 0) {
            errors.invalid(
                    path + ".count", count, "must not be specified when allocationMode is 'All'");
        } else if (count < 0) {
            errors.invalid(path + ".count", count, "must be greater than zero");
        }
    }

    private void references(JsonNode requests, String path) {
        var seen = new HashSet<String>();
        for (int i = 0; i < requests.size(); i++) {
            String name = requests.get(i).asString("");
            if (!names.contains(name)) {
                errors.invalid(
                        path + "[" + i + "]",
                        name,
                        "must be the name of a request in the claim or the name of a request and a"
                                + " subrequest separated by '/'");
            }
            if (!seen.add(name)) {
                errors.duplicate(path + "[" + i + "]", name);
            }
        }
    }
}
