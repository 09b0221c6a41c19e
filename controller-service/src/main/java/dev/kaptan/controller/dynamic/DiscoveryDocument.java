package dev.kaptan.controller.dynamic;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * An aggregated discovery document (KEP-3352), with groups and versions in the server's order of
 * preference.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record DiscoveryDocument(String kind, List<Group> items) {
    static final String ACCEPT =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    static final String KIND = "APIGroupDiscoveryList";

    DiscoveryDocument {
        items = listed(items);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Group(@Nullable Metadata metadata, List<Version> versions) {
        Group {
            versions = listed(versions);
        }

        /** Returns the group name; empty for the core group. */
        String name() {
            return metadata == null || metadata.name == null ? "" : metadata.name;
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Metadata(@Nullable String name) {}

    /**
     * A group version.
     *
     * @param freshness {@code Stale} if the aggregated API server for this version was unreachable
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Version(String version, List<ResourceEntry> resources, @Nullable String freshness) {
        Version {
            resources = listed(resources);
        }

        boolean stale() {
            return "Stale".equals(freshness);
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ResourceEntry(
            String resource, ResponseKind responseKind, String scope, List<String> verbs) {
        ResourceEntry {
            verbs = listed(verbs);
        }

        ApiResource in(String apiVersion) {
            return new ApiResource(
                    apiVersion,
                    resource,
                    responseKind.kind,
                    "Namespaced".equals(scope),
                    Set.copyOf(verbs));
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ResponseKind(String kind) {}

    /** Returns an immutable copy of the list, treating null as empty. */
    private static <T> List<T> listed(@Nullable List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }
}
