package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A label selector parsed from the text in a Scale's status, such as {@code app=web,tier in (a,b)}.
 */
final class ScaleSelector implements Predicate<Map<String, String>> {
    private static final Pattern REQUIREMENT =
            Pattern.compile(
                    "\\s*(?:(!?)\\s*([^\\s=!,()]+)\\s*"
                        + "(?:(==?|!=)\\s*([^\\s,()]*)|\\s(in|notin)\\s*\\(([^()]*)\\))?)\\s*(,|$)");

    private record Requirement(String key, boolean expected, @Nullable Set<String> values) {
        boolean matches(Map<String, String> labels) {
            var value = labels.get(key);
            boolean found = value != null && (values == null || values.contains(value));
            return found == expected;
        }
    }

    private final List<Requirement> requirements = new ArrayList<>();

    /**
     * @throws IllegalArgumentException if the text is not a valid selector
     */
    ScaleSelector(String text) {
        var matcher = REQUIREMENT.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!matcher.find(end) || matcher.start() != end) {
                throw new IllegalArgumentException("'" + text + "' is not a valid label selector");
            }
            requirements.add(requirement(matcher));
            end = matcher.end();
        }
    }

    private static Requirement requirement(Matcher found) {
        var key = found.group(2);
        if (found.group(3) != null) {
            return new Requirement(key, !found.group(3).equals("!="), Set.of(found.group(4)));
        }
        if (found.group(5) != null) {
            var values = Set.of(found.group(6).strip().split("\\s*,\\s*"));
            return new Requirement(key, found.group(5).equals("in"), values);
        }
        return new Requirement(key, found.group(1).isEmpty(), null);
    }

    @Override
    public boolean test(Map<String, String> labels) {
        return requirements.stream().allMatch(each -> each.matches(labels));
    }

    boolean selects(Pod pod) {
        var labels = pod.getMetadata().getLabels();
        return test(labels == null ? Map.of() : labels);
    }
}
