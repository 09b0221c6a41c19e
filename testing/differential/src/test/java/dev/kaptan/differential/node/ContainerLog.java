package dev.kaptan.differential.node;

import dev.kaptan.differential.node.Workspace.Note;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reduces the notes of one container to what any two runs on one kubelet agree on.
 *
 * @param stepStarts when each step so far began, on the clock of the notes
 */
record ContainerLog(String name, List<Note> notes, NavigableSet<Double> stepStarts) {
    private static final Set<String> ACTIONS =
            Set.of("start", "postStart", "preStop", "TERM", "exit", "killed");

    /** The shortest period of a probe that delay classes can show. */
    private static final int LONG_PERIOD_SECONDS = 10;

    void describe(JsonNode spec, Map<String, String> leaves) {
        leaves.put(name + ".actions", actions());
        for (var probe : PodExpander.PROBES) {
            if (!of(probe).isEmpty()) {
                leaves.put(name + "." + probe, results(probe));
            }
            if (spec.path(probe).path("periodSeconds").asInt(0) >= LONG_PERIOD_SECONDS
                    && !probe.startsWith("readiness")) {
                leaves.put(name + "." + probe + ".times", firstTimes(probe));
            }
        }
        for (int i = 0; i < of("saw").size(); i++) {
            leaves.put(name + ".saw." + i, of("saw").get(i).detail());
        }
        for (var request : of("request")) {
            var parts = request.detail().split(" ", 2);
            leaves.putIfAbsent(name + "." + parts[0] + ".request", parts[1]);
        }
    }

    private List<Note> of(String kind) {
        return notes.stream().filter(note -> note.kind().equals(kind)).toList();
    }

    /** Each action has the delay since the one before it, or since the start of its step. */
    private String actions() {
        var actions = new ArrayList<String>();
        double previous = Double.NaN;
        for (var note : notes) {
            if (ACTIONS.contains(note.kind())) {
                double since =
                        Math.max(
                                previous,
                                Objects.requireNonNullElse(stepStarts.floor(note.time()), 0.0));
                actions.add(delayClass(note.time() - since) + note.text());
                previous = note.time();
            }
        }
        return String.join(", ", actions);
    }

    /** The classes are wide, because a busy kubelet is several seconds late. */
    private static String delayClass(double seconds) {
        return seconds >= 35 ? "+40s " : seconds >= 17.5 ? "+20s " : seconds >= 7.5 ? "+10s " : "";
    }

    /** Counts the failures that lead to a kill. How often any other result repeats is left out. */
    private String results(String probe) {
        var results = new ArrayList<String>();
        int instance = -1;
        for (var note : notes) {
            instance += note.kind().equals("start") ? 1 : 0;
            boolean kills = !probe.startsWith("readiness");
            var result = (kills ? "#" + instance + " " : "") + note.detail();
            boolean counted = kills && note.detail().equals("fail");
            if (note.kind().equals(probe)
                    && (counted || results.isEmpty() || !results.getLast().equals(result))) {
                results.add(result);
            }
        }
        return String.join(", ", results);
    }

    /** Returns the delays of the first two probes, the first since the container's start. */
    private String firstTimes(String probe) {
        var times =
                Stream.concat(of("start").stream().limit(1), of(probe).stream().limit(2)).toList();
        return IntStream.range(1, times.size())
                .mapToObj(i -> delayClass(times.get(i).time() - times.get(i - 1).time()) + "probe")
                .collect(Collectors.joining(", "));
    }
}
