package dev.kaptan.rehearsal.judge;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports the ports that real Pods no longer serve, and the files that they have removed. */
final class ObservationRule {

    private static final int MAX_FILES = 5;

    private ObservationRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var before = upgrade.healthy().observation();
        var findings = new ArrayList<UpgradeFinding>();
        for (var state : List.of(upgrade.after().state(), upgrade.replaced())) {
            var after = state.observation();
            if (before != null && after != null) {
                after.connections().keySet().stream()
                        .filter(port -> before.accepts(port) && !after.accepts(port))
                        .sorted(
                                Comparator.comparing(Observation.Port::service)
                                        .thenComparing(Observation.Port::number))
                        .forEach(port -> findings.add(refusal(port)));
            }
        }
        for (var claim : upgrade.replaced().ofKind("PersistentVolumeClaim")) {
            var old = filesOf(claim, upgrade.healthy());
            var upgraded = filesOf(claim, upgrade.after().state());
            var now = filesOf(claim, upgrade.replaced());
            if (old == null || upgraded == null || now == null) {
                continue;
            }
            var gone = gone(old, now);
            var change = DataDirectoryChange.find(old, upgraded, now);
            if (!gone.isEmpty()) {
                findings.add(loss(ObjectRef.of(claim), gone));
            } else if (change != null) {
                findings.add(abandonment(ObjectRef.of(claim), change));
            }
        }
        return findings;
    }

    private static @Nullable Map<String, String> filesOf(JsonNode claim, ClusterState state) {
        var observation = state.observation();
        return observation == null ? null : observation.files().get(ClusterState.uid(claim));
    }

    private static UpgradeFinding abandonment(ObjectRef claim, DataDirectoryChange change) {
        return UpgradeFinding.of(
                Verdict.DELETED,
                claim,
                "The application now uses a second set of its files in /%s, and not those in /%s."
                        .formatted(change.to(), change.from()),
                "Keep the data directory, or move the files before the application starts.");
    }

    private static UpgradeFinding refusal(Observation.Port port) {
        return UpgradeFinding.of(
                Verdict.NO_ENDPOINTS,
                port.service(),
                "Port %d/TCP accepted connections before, and its ready Pods now accept none."
                        .formatted(port.number()),
                "Set targetPort to the port on which the container listens, and let it listen on"
                        + " all addresses.");
    }

    /**
     * A file may be moved, or be replaced under its name. If that has happened to each of several,
     * the application has initialized its data again.
     */
    private static List<String> gone(Map<String, String> old, Map<String, String> now) {
        var identities = new HashSet<>(now.values());
        var replaced =
                old.keySet().stream()
                        .filter(path -> !identities.contains(old.get(path)))
                        .sorted()
                        .toList();
        return old.size() > 1 && replaced.size() == old.size()
                ? replaced
                : replaced.stream().filter(path -> !now.containsKey(path)).toList();
    }

    private static UpgradeFinding loss(ObjectRef claim, List<String> gone) {
        return UpgradeFinding.of(
                        Verdict.DELETED,
                        claim,
                        "Files that the old version keeps on the claim are gone.",
                        "Keep the data in the hooks and init containers, or accept this in a"
                                + " baseline if the new version has converted it.")
                .with(
                        Stream.concat(
                                        gone.stream().limit(MAX_FILES),
                                        Stream.of("and %d more".formatted(gone.size() - MAX_FILES))
                                                .filter(any -> gone.size() > MAX_FILES))
                                .toList());
    }
}
