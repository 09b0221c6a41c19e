package dev.kaptan.scheduler.config;

import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What upstream's {@code KubeSchedulerConfiguration} ({@code kubescheduler.config.k8s.io/v1}) says
 * about scheduling.
 *
 * @param firstBackOff before a Pod is tried a second time
 * @param longestBackOff that it grows to
 */
public record SchedulerConfig(
        Duration firstBackOff,
        Duration longestBackOff,
        List<Profile> profiles,
        List<ExtenderSettings> extenders) {
    private static final String VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";

    /**
     * How Pods are scheduled that carry this name in {@code .spec.schedulerName}.
     *
     * @param percentageOfNodesToScore 1 to 100, or 0 to adapt to the cluster
     */
    public record Profile(
            String schedulerName, int percentageOfNodesToScore, ProfilePlugins plugins, PluginArgs args) {}

    public SchedulerConfig {
        profiles = List.copyOf(profiles);
        extenders = List.copyOf(extenders);
    }

    /** Whether a profile has a list of default constraints for the spread of Pods. */
    public boolean listsDefaultSpreads() {
        return profiles.stream()
                .map(profile -> profile.args().spread())
                .anyMatch(spread -> spread != null && !spread.isEmpty());
    }

    /** The extended resources that a profile leaves to others, extenders among them. */
    public Set<String> ignoredResources(Profile profile) {
        var ignored = new HashSet<>(profile.args().ignoredResources());
        extenders.forEach(extender -> ignored.addAll(extender.ignoredResources()));
        return ignored;
    }

    /** One profile with upstream's defaults. */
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
     * Reads a file.
     *
     * @throws IllegalArgumentException if it cannot be read, or says something that makes no sense
     */
    public static SchedulerConfig read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw new IllegalArgumentException("%s cannot be read: %s".formatted(file, e), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    static SchedulerConfig parse(String text) {
        Map<?, ?> file;
        try {
            // The client takes a text that begins with a brace for JSON, which is stricter.
            boolean braced = text.stripLeading().startsWith("{");
            file = Serialization.unmarshal(braced ? "---\n" + text : text, Map.class);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("it is no YAML object: " + e.getMessage(), e);
        }
        if (file == null
                || !KIND.equals(file.get("kind"))
                || !VERSION.equals(file.get("apiVersion"))) {
            throw new IllegalArgumentException(
                    "no kind \"%s\" is registered for version \"%s\", only %s of %s is"
                            .formatted(
                                    file == null ? null : file.get("kind"),
                                    file == null ? null : file.get("apiVersion"),
                                    KIND,
                                    VERSION));
        }
        var problems = new ConfigErrors();
        var config = ConfigFields.of(file, problems).whole(fields -> read(fields, problems));
        problems.throwIfAny();
        return config;
    }

    private static SchedulerConfig read(ConfigFields file, ConfigErrors problems) {
        // What is set by properties of this service, and what only upstream's process has.
        file.ignore(
                "apiVersion",
                "kind",
                "clientConnection",
                "leaderElection",
                "parallelism",
                "enableProfiling",
                "enableContentionProfiling",
                "delayCacheUntilActive");
        int percentage = percentage(file, 0, problems);
        int first = file.number("podInitialBackoffSeconds", 1);
        int longest = file.number("podMaxBackoffSeconds", 10);
        if (first <= 0) {
            problems.invalid(file.at("podInitialBackoffSeconds"), first, "must be greater than 0");
        }
        if (longest < first) {
            problems.invalid(
                    file.at("podMaxBackoffSeconds"),
                    longest,
                    "must be greater than or equal to PodInitialBackoffSeconds");
        }
        var profiles = file.objects("profiles", each -> profile(each, percentage, problems));
        requireNames(profiles, problems);
        return new SchedulerConfig(
                Duration.ofSeconds(first),
                Duration.ofSeconds(longest),
                profiles.isEmpty() ? of("default-scheduler", percentage).profiles() : profiles,
                ExtenderSettings.read(file, problems));
    }

    private static int percentage(ConfigFields fields, int otherwise, ConfigErrors problems) {
        int percentage = fields.number("percentageOfNodesToScore", otherwise);
        problems.range(
                fields.at("percentageOfNodesToScore"),
                percentage,
                0,
                100,
                "not in valid range [0-100]");
        return percentage;
    }

    private static Profile profile(ConfigFields fields, int otherwise, ConfigErrors problems) {
        return new Profile(
                fields.text("schedulerName", ""),
                percentage(fields, otherwise, problems),
                ProfilePlugins.read(fields, problems),
                PluginArgs.read(fields, problems));
    }

    /** Only a single profile may go without. */
    private static void requireNames(List<Profile> profiles, ConfigErrors problems) {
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
                problems.required(place, "");
            }
            var before = seen.putIfAbsent(profile.schedulerName(), i);
            if (before != null) {
                problems.duplicate(place, "profiles[" + before + "].schedulerName");
            }
        }
    }
}
