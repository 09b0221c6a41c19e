package dev.kaptan.runtime.embedded;

import java.util.ArrayList;
import java.util.List;

/**
 * Debian packages that are fetched together, with the dependencies that the host lacks.
 *
 * @param description for messages, such as {@code a container engine}
 */
record DebianPackageSet(String description, List<String> names) {

    static final String IPTABLES = "iptables";

    DebianPackageSet {
        names = List.copyOf(names);
    }

    static DebianPackageSet engine(boolean withIptables) {
        var names = new ArrayList<>(List.of("containerd", "runc", "containernetworking-plugins"));
        if (withIptables) {
            names.add(IPTABLES);
        }
        return new DebianPackageSet("a container engine", names);
    }
}
