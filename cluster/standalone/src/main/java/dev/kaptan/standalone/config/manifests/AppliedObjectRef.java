package dev.kaptan.standalone.config.manifests;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A reference to an object that was applied from a manifest, stored as one line of text.
 *
 * @param file the manifest file that contained the object
 * @param namespace {@code default} if the manifest has none, even for a cluster-scoped object
 */
record AppliedObjectRef(
        String apiVersion, String kind, String namespace, String name, String file) {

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

    /** Parses a stored reference; returns null if the line is malformed. */
    static @Nullable AppliedObjectRef parse(String line) {
        var args = line.split(" ", 5);
        return args.length < 5
                ? null
                : new AppliedObjectRef(args[0], args[1], args[2], args[3], args[4]);
    }

    String line() {
        return String.join(" ", apiVersion, kind, namespace, name, file);
    }

    /**
     * Returns the group, kind, namespace and name. The version is omitted, because changing it does
     * not make a different object.
     */
    String identity() {
        int slash = apiVersion.indexOf('/');
        var group = slash < 0 ? "" : apiVersion.substring(0, slash);
        return String.join(" ", group, kind, namespace, name);
    }

    boolean differsOnlyInNamespace(AppliedObjectRef other) {
        return name.equals(other.name)
                && identity()
                        .equals(
                                new AppliedObjectRef(
                                                other.apiVersion,
                                                other.kind,
                                                namespace,
                                                other.name,
                                                file)
                                        .identity());
    }

    /**
     * Returns the objects to prune, most recently applied first.
     *
     * @param desired the objects now in the files
     * @param unreadable the files that could not be read, whose objects are kept
     */
    static List<AppliedObjectRef> obsolete(
            List<AppliedObjectRef> before,
            Collection<AppliedObjectRef> desired,
            Set<String> unreadable) {
        var kept = desired.stream().map(AppliedObjectRef::identity).collect(Collectors.toSet());
        return before.reversed().stream()
                .filter(each -> !kept.contains(each.identity()))
                .filter(each -> !unreadable.contains(each.file()))
                .toList();
    }
}
