package dev.kaptan.agent.image;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A registry key from a Docker config file, matched against images by the rules of the kubelet's
 * keyring.
 *
 * @param host the registry's host and port; {@code *} matches within one DNS label
 * @param path a prefix of the repository's path; empty for the whole registry
 */
record RegistryPattern(String host, String path) {

    /** Orders patterns by longest path first, then literal hosts before wildcards. */
    static final Comparator<RegistryPattern> MOST_SPECIFIC_FIRST =
            Comparator.<RegistryPattern>comparingInt(each -> -each.path().length())
                    .thenComparing(each -> each.host().contains("*"));

    /** Parses a registry key, ignoring the scheme and API version in {@code https://host/v1/}. */
    static RegistryPattern parse(String key) {
        var parts = key.replaceFirst("^https?://", "").split("/", 2);
        var path = parts.length == 1 ? "" : parts[1].replaceFirst("^v[12]/", "");
        return new RegistryPattern(ImageName.canonical(parts[0]), path.isEmpty() ? "" : "/" + path);
    }

    boolean matches(ImageName image) {
        var patterns = labels(host);
        var labels = labels(image.registry());
        return port(host).equals(port(image.registry()))
                && image.path().startsWith(path)
                && patterns.size() == labels.size()
                && IntStream.range(0, labels.size())
                        .allMatch(i -> glob(patterns.get(i), labels.get(i)));
    }

    private static List<String> labels(String host) {
        return List.of(host.split(":", 2)[0].split("\\.", -1));
    }

    private static String port(String host) {
        return host.contains(":") ? host.substring(host.indexOf(':')) : "";
    }

    /**
     * Matches a {@code *} pattern without a regular expression, so that user input cannot cause
     * backtracking.
     */
    private static boolean glob(String pattern, String label) {
        var parts = List.of(pattern.split("\\*", -1));
        if (parts.size() == 1) {
            return pattern.equals(label);
        }
        int matched = parts.getFirst().length();
        for (var part : parts.subList(1, parts.size() - 1)) {
            int found = label.indexOf(part, matched);
            if (found < 0) {
                return false;
            }
            matched = found + part.length();
        }
        return label.startsWith(parts.getFirst())
                && label.endsWith(parts.getLast())
                && matched + parts.getLast().length() <= label.length();
    }
}
