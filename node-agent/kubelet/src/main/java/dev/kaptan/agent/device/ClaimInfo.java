package dev.kaptan.agent.device;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The checkpointed preparation state of one ResourceClaim.
 *
 * @param allocation identifies the devices allocated to the claim
 * @param pods the UIDs of the Pods on this node that use the claim
 * @param parts the prepared devices, one entry per driver
 * @param boot the host's boot ID when the devices were prepared; "" if they are not prepared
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
     * A prepared device.
     *
     * @param requests the names of the claim's requests that the device satisfies; empty for all
     * @param cdi its CDI device names
     * @param pool null, like {@code name}, in the checkpoint of an older agent
     */
    record PreparedDevice(
            List<String> requests, List<String> cdi, @Nullable String pool, @Nullable String name) {

        boolean isFor(String request) {
            // Also matches subrequests, which are named "request/subrequest".
            return request.isEmpty()
                    || requests.isEmpty()
                    || requests.stream()
                            .anyMatch(own -> own.equals(request) || own.startsWith(request + "/"));
        }
    }

    /** Returns the cache key: the claim's namespace and name, without its UID. */
    String key() {
        return key(namespace, name);
    }

    static String key(String namespace, String name) {
        return namespace + "/" + name;
    }

    boolean isPrepared(String currentBoot) {
        return boot.equals(currentBoot);
    }

    boolean isUsedBy(String pod) {
        return pods.contains(pod);
    }

    ClaimInfo withPod(String pod) {
        return isUsedBy(pod)
                ? this
                : withPods(Stream.concat(pods.stream(), Stream.of(pod)).toList());
    }

    ClaimInfo withoutPod(String pod) {
        return withPods(pods.stream().filter(other -> !other.equals(pod)).toList());
    }

    private ClaimInfo withPods(List<String> users) {
        return new ClaimInfo(namespace, name, uid, allocation, users, parts, boot);
    }

    ClaimInfo prepared(List<DriverState> created, String currentBoot) {
        return new ClaimInfo(namespace, name, uid, allocation, pods, created, currentBoot);
    }

    /** Returns the devices for a request, or for all requests if it is "". */
    List<ClaimedDevice> devices(String request) {
        var found = new ArrayList<ClaimedDevice>();
        for (var part : parts) {
            for (var device : part.devices()) {
                if (device.isFor(request)) {
                    found.add(
                            new ClaimedDevice(
                                    name,
                                    part.driver(),
                                    Objects.toString(device.pool(), ""),
                                    Objects.toString(device.name(), ""),
                                    device.cdi()));
                }
            }
        }
        return found;
    }
}
