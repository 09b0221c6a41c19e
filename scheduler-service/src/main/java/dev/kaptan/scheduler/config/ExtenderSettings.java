package dev.kaptan.scheduler.config;

import dev.kaptan.helpers.time.GoDuration;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The configuration of a scheduler extender (upstream's {@code Extender}). A verb is the last URL
 * segment of a call; an empty verb disables that call.
 *
 * @param weight the multiplier for its scores
 * @param timeout the limit for each call, from the start of the request to the end of the response
 * @param nodeCacheCapable whether requests contain only Node names
 * @param managedResources limits the extender to Pods that request one of these resources; empty
 *     for all Pods
 * @param ignoredResources the managed resources that the scheduler does not check ({@code
 *     ignoredByScheduler})
 * @param ignorable whether scheduling continues while the extender is unavailable
 */
public record ExtenderSettings(
        String urlPrefix,
        String filterVerb,
        String prioritizeVerb,
        String preemptVerb,
        String bindVerb,
        int weight,
        Duration timeout,
        boolean nodeCacheCapable,
        Set<String> managedResources,
        Set<String> ignoredResources,
        boolean ignorable,
        @Nullable Tls tls) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * The TLS settings of an extender. Each file is a PEM path, or null if unset. Without a CA
     * file, any server is trusted, as upstream.
     */
    public record Tls(
            boolean insecure,
            @Nullable String caFile,
            @Nullable String certFile,
            @Nullable String keyFile) {}

    public ExtenderSettings {
        managedResources = Set.copyOf(managedResources);
        ignoredResources = Set.copyOf(ignoredResources);
    }

    static List<ExtenderSettings> read(ConfigObjectReader file, ConfigErrors configErrors) {
        var managed = new HashSet<String>();
        var extenders = file.objects("extenders", each -> read(each, managed, configErrors));
        long binders = extenders.stream().filter(each -> !each.bindVerb.isEmpty()).count();
        if (binders > 1) {
            configErrors.invalid(
                    file.pathOf("extenders"),
                    "found %d extenders implementing bind".formatted(binders),
                    "only one extender can implement bind");
        }
        return extenders;
    }

    private static ExtenderSettings read(
            ConfigObjectReader fields, Set<String> managed, ConfigErrors configErrors) {
        int weight = fields.number("weight", 0);
        if (!fields.text("prioritizeVerb", "").isEmpty() && weight <= 0) {
            configErrors.invalid(
                    fields.pathOf("weight"), weight, "must have a positive weight applied to it");
        }
        var url = fields.text("urlPrefix", "");
        if (!url.matches("https?://.+")) {
            configErrors.invalid(fields.pathOf("urlPrefix"), url, "must be an http or https URL");
        }
        var tls = fields.object("tlsConfig");
        fields.flag("enableHTTPS"); // the URL scheme decides
        var resources =
                fields.objects("managedResources", each -> managed(each, managed, configErrors));
        return new ExtenderSettings(
                url.replaceAll("/+$", ""),
                fields.text("filterVerb", ""),
                fields.text("prioritizeVerb", ""),
                fields.text("preemptVerb", ""),
                fields.text("bindVerb", ""),
                weight,
                timeout(fields, configErrors),
                fields.flag("nodeCacheCapable"),
                resources.stream().map(ManagedResource::name).collect(Collectors.toSet()),
                resources.stream()
                        .filter(ManagedResource::ignored)
                        .map(ManagedResource::name)
                        .collect(Collectors.toSet()),
                fields.flag("ignorable"),
                tls == null ? null : tls.readStrictly(ExtenderSettings::tls));
    }

    private record ManagedResource(String name, boolean ignored) {}

    private static ManagedResource managed(
            ConfigObjectReader fields, Set<String> seen, ConfigErrors configErrors) {
        var name = fields.text("name", "");
        if (!name.contains("/") || name.contains("kubernetes.io/")) {
            configErrors.invalid(
                    fields.pathOf("name"), name, "is an invalid extended resource name");
        } else if (!seen.add(name)) {
            configErrors.invalid(
                    fields.pathOf("name"), name, "duplicate extender managed resource name");
        }
        return new ManagedResource(name, fields.flag("ignoredByScheduler"));
    }

    /** Parses the timeout as a Go duration. */
    private static Duration timeout(ConfigObjectReader fields, ConfigErrors configErrors) {
        var text = fields.text("httpTimeout", "");
        if (text.isEmpty()) {
            return TIMEOUT;
        }
        try {
            var parsed = GoDuration.parseNonNegative(text);
            if (parsed.isPositive()) {
                return parsed;
            }
        } catch (IllegalArgumentException malformed) {
            // Fall through to the same error as for a zero duration.
        }
        configErrors.invalid(
                fields.pathOf("httpTimeout"), text, "must be a duration, such as 5s or 500ms");
        return TIMEOUT;
    }

    private static Tls tls(ConfigObjectReader fields) {
        return new Tls(
                fields.flag("insecure"),
                fields.text("caFile"),
                fields.text("certFile"),
                fields.text("keyFile"));
    }
}
