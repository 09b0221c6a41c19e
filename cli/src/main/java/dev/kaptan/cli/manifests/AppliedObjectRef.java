package dev.kaptan.cli.manifests;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An object that was applied, by a line of text.
 *
 * @param file where it stood
 * @param namespace also given for objects that have none
 */
record AppliedObjectRef(String apiVersion, String kind, String namespace, String name, String file) {

    private static final String DEFAULT_NAMESPACE = "default";

    static AppliedObjectRef of(GenericKubernetesResource object, String file) {
        return new AppliedObjectRef(
                object.getApiVersion(),
                object.getKind(),
                namespace(object),
                String.valueOf(object.getMetadata().getName()),
                file);
    }

    static String namespace(GenericKubernetesResource object) {
        var namespace = object.getMetadata().getNamespace();
        return namespace == null ? DEFAULT_NAMESPACE : namespace;
    }

    /** Null for a line that names no object, such as one whose kind had a line break in it. */
    static @Nullable AppliedObjectRef parse(String line) {
        var words = line.split(" ", 5);
        return words.length < 5
                ? null
                : new AppliedObjectRef(words[0], words[1], words[2], words[3], words[4]);
    }

    String line() {
        return String.join(" ", apiVersion, kind, namespace, name, file);
    }

    /** Without the version, which a file may change. */
    String identity() {
        int slash = apiVersion.indexOf('/');
        var group = slash < 0 ? "" : apiVersion.substring(0, slash);
        return String.join(" ", group, kind, namespace, name);
    }

    /**
     * What is to be deleted, the last applied first.
     *
     * @param wanted what the files hold now
     * @param unreadable files that may hold more than is known
     */
    static List<AppliedObjectRef> obsolete(
            List<AppliedObjectRef> before, Collection<AppliedObjectRef> wanted, Set<String> unreadable) {
        var kept = wanted.stream().map(AppliedObjectRef::identity).collect(Collectors.toSet());
        return before.reversed().stream()
                .filter(each -> !kept.contains(each.identity()))
                .filter(each -> !unreadable.contains(each.file()))
                .toList();
    }
}
