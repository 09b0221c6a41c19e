package dev.kaptan.scheduler.config;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The scheduling settings of a {@code KubeSchedulerConfiguration} ({@code
 * kubescheduler.config.k8s.io/v1}).
 *
 * @param initialBackoff the backoff before a Pod's second attempt
 * @param maxBackoff the maximum backoff
 */
public record SchedulerConfig(
        Duration initialBackoff,
        Duration maxBackoff,
        List<Profile> profiles,
        List<ExtenderSettings> extenders) {
    private static final String VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";

    /**
     * The settings for Pods with this {@code .spec.schedulerName}.
     *
     * @param percentageOfNodesToScore 1 to 100, or 0 to adapt to the cluster size
     */
    public record Profile(
            String schedulerName,
            int percentageOfNodesToScore,
            ProfilePlugins plugins,
            PluginArgs args) {}

    public SchedulerConfig {
        profiles = List.copyOf(profiles);
        extenders = List.copyOf(extenders);
    }

    /** Returns whether any profile lists default topology spread constraints. */
    public boolean listsDefaultSpreads() {
        return profiles.stream()
                .map(profile -> profile.args().spread())
                .anyMatch(spread -> spread != null && !spread.isEmpty());
    }

    /**
     * Returns the extended resources that a profile ignores, including those ignored for extenders.
     */
    public Set<String> ignoredResources(Profile profile) {
        var ignored = new HashSet<>(profile.args().ignoredResources());
        extenders.forEach(extender -> ignored.addAll(extender.ignoredResources()));
        return ignored;
    }

    /** Creates a configuration with one profile and upstream's defaults. */
    public static SchedulerConfig of(String schedulerName, int percentageOfNodesToScore) {
        return new SchedulerConfig(
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                List.of(
                        new Profile(
                                schedulerName,
                                percentageOfNodesToScore,
                                ProfilePlugins.DEFAULT,
                                PluginArgs.DEFAULT)),
                List.of());
    }

    /**
     * Reads a configuration file.
     *
     * @param plugins the added plugins, which a profile may name
     * @throws UserException if the file is unreadable or invalid
     */
    public static SchedulerConfig read(Path file, Plugins plugins) {
        var added =
                plugins.ofType(SchedulerPlugin.class).stream()
                        .map(SchedulerPlugin::name)
                        .collect(Collectors.toSet());
        try {
            return parse(FileLimit.SETTINGS.readString(file), added);
        } catch (IOException e) {
            throw new UserException("%s cannot be read: %s".formatted(file, e), e);
        } catch (IllegalArgumentException e) {
            throw new UserException(file + ": " + e.getMessage(), e);
        }
    }

    static SchedulerConfig parse(String text, Set<String> added) {
        Map<?, ?> file;
        try {
            // Prepend a document marker, or Fabric8 would parse YAML that starts with a brace as
            // JSON.
            boolean braced = text.stripLeading().startsWith("{");
            file = ModelSerialization.SHARED.unmarshal(braced ? "---\n" + text : text, Map.class);
        } catch (RuntimeException e) {
            throw new UserException("not a YAML object: " + e.getMessage(), e);
        }
        if (file == null
                || !KIND.equals(file.get("kind"))
                || !VERSION.equals(file.get("apiVersion"))) {
            throw new UserException(
                    "no kind \"%s\" is registered for version \"%s\", only %s of %s is"
                            .formatted(
                                    file == null ? null : file.get("kind"),
                                    file == null ? null : file.get("apiVersion"),
                                    KIND,
                                    VERSION));
        }
        var configErrors = new ConfigErrors();
        var config =
                ConfigObjectReader.of(file, configErrors)
                        .readStrictly(fields -> read(fields, added, configErrors));
        configErrors.throwIfAny();
        return config;
    }

    private static SchedulerConfig read(
            ConfigObjectReader file, Set<String> added, ConfigErrors configErrors) {
        // Ignore the process-level settings, which Kaptan configures elsewhere or does not have.
        file.ignore(
                "apiVersion",
                "kind",
                "clientConnection",
                "leaderElection",
                "parallelism",
                "enableProfiling",
                "enableContentionProfiling",
                "delayCacheUntilActive");
        int percentage = percentage(file, 0, configErrors);
        int first = file.number("podInitialBackoffSeconds", 1);
        int longest = file.number("podMaxBackoffSeconds", 10);
        if (first <= 0) {
            configErrors.invalid(
                    file.pathOf("podInitialBackoffSeconds"), first, "must be greater than 0");
        }
        if (longest < first) {
            configErrors.invalid(
                    file.pathOf("podMaxBackoffSeconds"),
                    longest,
                    "must be greater than or equal to PodInitialBackoffSeconds");
        }
        var profiles =
                file.objects("profiles", each -> profile(each, percentage, added, configErrors));
        requireNames(profiles, configErrors);
        return new SchedulerConfig(
                Duration.ofSeconds(first),
                Duration.ofSeconds(longest),
                profiles.isEmpty() ? of("default-scheduler", percentage).profiles() : profiles,
                ExtenderSettings.read(file, configErrors));
    }

    private static int percentage(
            ConfigObjectReader fields, int otherwise, ConfigErrors configErrors) {
        int percentage = fields.number("percentageOfNodesToScore", otherwise);
        configErrors.range(
                fields.pathOf("percentageOfNodesToScore"),
                percentage,
                0,
                100,
                "not in valid range [0-100]");
        return percentage;
    }

    private static Profile profile(
            ConfigObjectReader fields,
            int otherwise,
            Set<String> added,
            ConfigErrors configErrors) {
        return new Profile(
                fields.text("schedulerName", ""),
                percentage(fields, otherwise, configErrors),
                ProfilePlugins.read(fields, added, configErrors),
                PluginArgs.read(fields, configErrors));
    }

    /**
     * Checks that the profiles have unique names. A single unnamed profile is named
     * default-scheduler.
     */
    private static void requireNames(List<Profile> profiles, ConfigErrors configErrors) {
        var seen = new HashMap<String, Integer>();
        for (int i = 0; i < profiles.size(); i++) {
            var profile = profiles.get(i);
            var place = "profiles[" + i + "].schedulerName";
            if (profile.schedulerName().isEmpty() && profiles.size() == 1) {
                profiles.set(
                        i,
                        new Profile(
                                "default-scheduler",
                                profile.percentageOfNodesToScore(),
                                profile.plugins(),
                                profile.args()));
            } else if (profile.schedulerName().isEmpty()) {
                configErrors.required(place, "");
            }
            var before = seen.putIfAbsent(profile.schedulerName(), i);
            if (before != null) {
                configErrors.duplicate(place, "profiles[" + before + "].schedulerName");
            }
        }
    }
}
