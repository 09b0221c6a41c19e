package dev.kaptan.api.engine.storage.encryption;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Maps resources to their encryption providers. Resources are named as in an
 * EncryptionConfiguration: {@code secrets}, {@code deployments.apps}, {@code *.apps}, {@code *.}
 * (the core group) or {@code *.*}.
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
        return named == null
                ? resources.getOrDefault(EVERYTHING, EncryptionProviderChain.NONE)
                : named;
    }

    /** Returns the KMS plugins' errors: empty if they are healthy, null if there are no plugins. */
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

    /** Returns the wildcard for the resource's API group, such as {@code *.apps}. */
    static String groupOf(String resource) {
        int dot = resource.indexOf('.');
        return dot < 0 ? "*." : "*" + resource.substring(dot);
    }
}
