package dev.kaptan.api.engine.storage.encryption;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which keys each resource has. Names are those of the file: {@code secrets}, {@code
 * deployments.apps}, {@code *.apps}, {@code *.} (the core group) or {@code *.*}.
 */
record EncryptionRules(Map<String, EncryptionProviderChain> resources) {

    static final String EVERYTHING = "*.*";

    EncryptionRules {
        resources = Map.copyOf(resources);
    }

    EncryptionProviderChain of(String resource) {
        EncryptionProviderChain named = resources.get(resource);
        if (named == null) {
            named = resources.get(groupOf(resource));
        }
        return named == null ? resources.getOrDefault(EVERYTHING, EncryptionProviderChain.NONE) : named;
    }

    /** What is wrong with the plug-ins; empty where they are well, null where there are none. */
    @Nullable String pluginFailure() {
        Set<EncryptionKey> plugins = plugins();
        return plugins.isEmpty()
                ? null
                : plugins.stream()
                        .map(EncryptionKey::failure)
                        .filter(failure -> !failure.isEmpty())
                        .collect(Collectors.joining("; "));
    }

    Set<EncryptionKey> plugins() {
        return resources.values().stream()
                .flatMap(each -> each.keys().stream())
                .filter(EncryptionKey::isPlugin)
                .collect(Collectors.toSet());
    }

    /** The name that stands for all resources of the same group. */
    static String groupOf(String resource) {
        int dot = resource.indexOf('.');
        return dot < 0 ? "*." : "*" + resource.substring(dot);
    }
}
