package dev.kaptan.agent.device;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the agent asked drivers for because of one ResourceClaim; kept on disk.
 *
 * @param allocation names the devices that the claim has been given
 * @param pods uids of those that use it on this node
 * @param parts one for each driver
 * @param boot of the machine in which {@code parts} were made ready; "" while they are not
 */
record ClaimInfo(
        String namespace,
        String name,
        String uid,
        List<String> allocation,
        List<String> pods,
        List<DriverState> parts,
        String boot) {

    /** The devices of one driver. */
    record DriverState(String driver, List<PreparedDevice> devices) {}

    /**
     * A device that is ready.
     *
     * @param requests of the claim that it is for; none for all of them
     * @param cdi its names
     */
    record PreparedDevice(List<String> requests, List<String> cdi) {

        boolean isFor(String request) {
            // A request may be one of several alternatives: parent/alternative.
            return request.isEmpty()
                    || requests.isEmpty()
                    || requests.stream()
                            .anyMatch(own -> own.equals(request) || own.startsWith(request + "/"));
        }
    }

    /** Claims of one namespace have different names, and a name may be given again. */
    String key() {
        return key(namespace, name);
    }

    static String key(String namespace, String name) {
        return namespace + "/" + name;
    }

    boolean isReady(String currentBoot) {
        return boot.equals(currentBoot);
    }

    boolean isUsedBy(String pod) {
        return pods.contains(pod);
    }

    ClaimInfo usedBy(String pod) {
        return isUsedBy(pod)
                ? this
                : withPods(Stream.concat(pods.stream(), Stream.of(pod)).toList());
    }

    ClaimInfo notUsedBy(String pod) {
        return withPods(pods.stream().filter(other -> !other.equals(pod)).toList());
    }

    private ClaimInfo withPods(List<String> users) {
        return new ClaimInfo(namespace, name, uid, allocation, users, parts, boot);
    }

    ClaimInfo ready(List<DriverState> made, String currentBoot) {
        return new ClaimInfo(namespace, name, uid, allocation, pods, made, currentBoot);
    }

    /** CDI names of the devices that belong to a request, or to all of them for "". */
    List<String> devices(String request) {
        return parts.stream()
                .flatMap(part -> part.devices().stream())
                .filter(device -> device.isFor(request))
                .flatMap(device -> device.cdi().stream())
                .toList();
    }
}
