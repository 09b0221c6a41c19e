package dev.kaptan.api.engine.rest.review;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;

/** Converts users to and from their JSON form in reviews. */
final class ReviewUserInfo {

    private ReviewUserInfo() {}

    static ObjectNode toJson(User user) {
        ObjectNode info = Json.object();
        info.put("username", user.name());
        if (!user.uid().isEmpty()) {
            info.put("uid", user.uid());
        }
        ArrayNode groups = info.putArray("groups");
        user.groups().forEach(groups::add);
        if (!user.extra().isEmpty()) {
            ObjectNode extra = info.putObject("extra");
            user.extra()
                    .forEach((key, values) -> {
                        ArrayNode array = extra.putArray(key);
                        values.forEach(array::add);
                    });
        }
        return info;
    }

    /** Returns the user that a SubjectAccessReview checks. */
    static User ofSpec(ObjectNode spec) {
        String name = Json.text(spec, "user");
        List<String> groups = Json.strings(spec.path("groups"));
        var extra = new HashMap<String, List<String>>();
        spec.path("extra")
                .properties()
                .forEach(entry -> extra.put(entry.getKey(), Json.strings(entry.getValue())));
        return new User(
                name.isEmpty() ? "system:unknown" : name, Json.text(spec, "uid"), groups, extra);
    }
}
