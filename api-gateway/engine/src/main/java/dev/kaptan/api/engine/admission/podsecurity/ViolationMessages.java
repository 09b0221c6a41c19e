package dev.kaptan.api.engine.admission.podsecurity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Formats the parts of Pod Security violation messages like upstream. */
final class ViolationMessages {

    private ViolationMessages() {}

    static String quoted(Collection<String> texts) {
        return "\"" + String.join("\", \"", texts) + "\"";
    }

    static String plural(String noun, Collection<?> counted) {
        return counted.size() == 1 ? noun : noun + "s";
    }

    /** Returns text such as {@code containers "a", "b"}. */
    static String containers(Collection<String> names) {
        return plural("container", names) + " " + quoted(names);
    }

    /** Names what sets a field, such as {@code pod and container "a"}; empty if nothing does. */
    static String setters(boolean pod, List<String> containers) {
        var parts = new ArrayList<String>();
        if (pod) {
            parts.add("pod");
        }
        if (!containers.isEmpty()) {
            parts.add(containers(containers));
        }
        return String.join(" and ", parts);
    }
}
