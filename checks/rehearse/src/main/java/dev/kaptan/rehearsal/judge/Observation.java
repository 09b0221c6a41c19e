package dev.kaptan.rehearsal.judge;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What real Pods show at one time, beyond the objects of the API.
 *
 * @param blocked the addresses of the Pods that have tried in vain to reach another host
 * @param outputs the last lines of each Pod's failed container, by the Pod's UID
 * @param connections for each TCP port of a Service that has ready endpoints, whether one accepts
 * @param files by the UID of a claim and the path of a file, what tells it from a new file
 */
public record Observation(
        Set<String> blocked,
        Map<String, String> outputs,
        Map<Port, Boolean> connections,
        Map<String, Map<String, String>> files) {

    /** A TCP port of a Service. */
    public record Port(ObjectRef service, int number) {}

    public boolean accepts(Port port) {
        return connections.getOrDefault(port, false);
    }

    /**
     * Returns a copy with only the files that an earlier observation has found too. The others come
     * and go with the application's Pods.
     */
    public Observation withLastingFiles(Map<String, Map<String, String>> earlier) {
        var lasting = new HashMap<String, Map<String, String>>();
        files.forEach((claim, found) -> {
            var kept = new HashMap<>(found);
            kept.entrySet().retainAll(earlier.getOrDefault(claim, Map.of()).entrySet());
            lasting.put(claim, kept);
        });
        return new Observation(blocked, outputs, connections, lasting);
    }
}
