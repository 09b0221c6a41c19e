package dev.kaptan.scheduler.config;

import dev.kaptan.client.meta.GoDuration;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A program outside of the scheduler that has a say (upstream's {@code Extender}). A verb is the
 * last part of the URL that it is asked at; empty where it is not asked.
 *
 * @param weight of its scores
 * @param timeout for each question, from its beginning to the end of the answer
 * @param knowsNodes whether it is told names of Nodes only ({@code nodeCacheCapable})
 * @param managedResources it is asked about Pods that want one of these; about all if there are
 *     none
 * @param ignoredResources the managed resources that the scheduler does not count ({@code
 *     ignoredByScheduler})
 * @param ignorable whether Pods are scheduled without it while it does not answer
 */
public record ExtenderSettings(
        String urlPrefix,
        String filterVerb,
        String prioritizeVerb,
        String preemptVerb,
        String bindVerb,
        int weight,
        Duration timeout,
        boolean knowsNodes,
        Set<String> managedResources,
        Set<String> ignoredResources,
        boolean ignorable,
        @Nullable Tls tls) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** PEM files; null for none. Without a CA any server is trusted, as upstream. */
    public record Tls(
            boolean insecure,
            @Nullable String caFile,
            @Nullable String certFile,
            @Nullable String keyFile) {}

    public ExtenderSettings {
        managedResources = Set.copyOf(managedResources);
        ignoredResources = Set.copyOf(ignoredResources);
    }

    static List<ExtenderSettings> read(ConfigFields file, ConfigErrors problems) {
        var managed = new HashSet<String>();
        var extenders = file.objects("extenders", each -> read(each, managed, problems));
        long binders = extenders.stream().filter(each -> !each.bindVerb.isEmpty()).count();
        if (binders > 1) {
            problems.invalid(
                    file.at("extenders"),
                    "found %d extenders implementing bind".formatted(binders),
                    "only one extender can implement bind");
        }
        return extenders;
    }

    private static ExtenderSettings read(ConfigFields fields, Set<String> managed, ConfigErrors problems) {
        int weight = fields.number("weight", 0);
        if (!fields.text("prioritizeVerb", "").isEmpty() && weight <= 0) {
            problems.invalid(
                    fields.at("weight"), weight, "must have a positive weight applied to it");
        }
        var url = fields.text("urlPrefix", "");
        if (!url.matches("https?://.+")) {
            problems.invalid(fields.at("urlPrefix"), url, "must be an http or https URL");
        }
        var tls = fields.object("tlsConfig");
        fields.flag("enableHTTPS"); // the URL says it
        var resources =
                fields.objects("managedResources", each -> managed(each, managed, problems));
        return new ExtenderSettings(
                url.replaceAll("/+$", ""),
                fields.text("filterVerb", ""),
                fields.text("prioritizeVerb", ""),
                fields.text("preemptVerb", ""),
                fields.text("bindVerb", ""),
                weight,
                timeout(fields, problems),
                fields.flag("nodeCacheCapable"),
                resources.stream().map(ManagedResource::name).collect(Collectors.toSet()),
                resources.stream()
                        .filter(ManagedResource::ignored)
                        .map(ManagedResource::name)
                        .collect(Collectors.toSet()),
                fields.flag("ignorable"),
                tls == null ? null : tls.whole(ExtenderSettings::tls));
    }

    private record ManagedResource(String name, boolean ignored) {}

    private static ManagedResource managed(ConfigFields fields, Set<String> seen, ConfigErrors problems) {
        var name = fields.text("name", "");
        if (!name.contains("/") || name.contains("kubernetes.io/")) {
            problems.invalid(fields.at("name"), name, "is an invalid extended resource name");
        } else if (!seen.add(name)) {
            problems.invalid(fields.at("name"), name, "duplicate extender managed resource name");
        }
        return new ManagedResource(name, fields.flag("ignoredByScheduler"));
    }

    /** In Go's notation. */
    private static Duration timeout(ConfigFields fields, ConfigErrors problems) {
        var text = fields.text("httpTimeout", "");
        if (text.isEmpty()) {
            return TIMEOUT;
        }
        try {
            var parsed = GoDuration.parse(text);
            if (parsed.isPositive()) {
                return parsed;
            }
        } catch (IllegalArgumentException malformed) {
            // told below
        }
        problems.invalid(fields.at("httpTimeout"), text, "must be a duration, such as 5s or 500ms");
        return TIMEOUT;
    }

    private static Tls tls(ConfigFields fields) {
        return new Tls(
                fields.flag("insecure"),
                fields.text("caFile"),
                fields.text("certFile"),
                fields.text("keyFile"));
    }
}
