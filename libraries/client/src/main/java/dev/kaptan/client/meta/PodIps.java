package dev.kaptan.client.meta;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the addresses in a Pod's status. */
public final class PodIps {

    private PodIps() {}

    /** Returns at most one address of each IP family, the primary one first. */
    public static List<String> of(Pod pod) {
        var status = pod.getStatus();
        if (status == null) {
            return List.of();
        }
        return status.getPodIPs().isEmpty()
                ? Stream.ofNullable(status.getPodIP()).toList()
                : status.getPodIPs().stream().map(PodIP::getIp).filter(Objects::nonNull).toList();
    }
}
