package dev.kaptan.api.engine.encryption;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which keys each resource has. Names are those of the file: {@code secrets}, {@code
 * deployments.apps}, {@code *.apps}, {@code *.} (the core group) or {@code *.*}.
 */
record EncryptionRules(Map<String, Providers> resources) {

    static final String EVERYTHING = "*.*";

    EncryptionRules {
        resources = Map.copyOf(resources);
    }

    Providers of(String resource) {
        Providers named = resources.get(resource);
        if (named == null) {
            named = resources.get(groupOf(resource));
        }
        return named == null ? resources.getOrDefault(EVERYTHING, Providers.NONE) : named;
    }

    /** What is wrong with the plug-ins; empty where they are well, null where there are none. */
    @Nullable String pluginFailure() {
        Set<ValueKey> plugins = plugins();
        return plugins.isEmpty()
                ? null
                : plugins.stream()
                        .map(ValueKey::failure)
                        .filter(failure -> !failure.isEmpty())
                        .collect(Collectors.joining("; "));
    }

    Set<ValueKey> plugins() {
        return resources.values().stream()
                .flatMap(each -> each.keys().stream())
                .filter(ValueKey::isPlugin)
                .collect(Collectors.toSet());
    }

    /** The name that stands for all resources of the same group. */
    static String groupOf(String resource) {
        int dot = resource.indexOf('.');
        return dot < 0 ? "*." : "*" + resource.substring(dot);
    }
}
