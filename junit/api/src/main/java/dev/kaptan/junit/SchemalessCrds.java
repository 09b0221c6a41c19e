package dev.kaptan.junit;

import dev.kaptan.junit.internal.ManifestText;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;

import java.util.LinkedHashMap;
import java.util.List;

/** Derives CRDs from fabric8's resource classes. It is loaded only if a test asks for that. */
final class SchemalessCrds {

    /** The annotation lets the CRD have a group that ends in {@code k8s.io}. */
    private static final String CRD =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata:
              name: '%s'
              annotations: {api-approved.kubernetes.io: 'unapproved, for tests'}
            spec:
              group: '%s'
              names: {kind: '%s', plural: '%s'}
              scope: %s
              versions:
            """;

    private static final String VERSION =
            """
              - name: '%s'
                served: true
                storage: %s
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    private SchemalessCrds() {}

    /**
     * Returns one CRD for each kind. Of several versions, the first is stored.
     *
     * @throws IllegalArgumentException if a class names no group or version
     */
    static List<ManifestText> of(Class<?>... types) {
        var crds = new LinkedHashMap<String, String>();
        for (var type : types) {
            var group = HasMetadata.getGroup(type);
            var version = HasMetadata.getVersion(type);
            if (group == null || group.isEmpty() || version == null) {
                throw new IllegalArgumentException(
                        type.getName() + " is no custom resource: it needs @Group and @Version");
            }
            var plural = HasMetadata.getPlural(type);
            var name = plural + "." + group;
            var scope = Namespaced.class.isAssignableFrom(type) ? "Namespaced" : "Cluster";
            var head = CRD.formatted(name, group, HasMetadata.getKind(type), plural, scope);
            crds.put(
                    name,
                    crds.getOrDefault(name, head)
                            + VERSION.formatted(version, !crds.containsKey(name)));
        }
        return crds.entrySet().stream()
                .map(crd -> new ManifestText("the CRD " + crd.getKey(), crd.getValue()))
                .toList();
    }
}
