package dev.kaptan.runtime.embedded;

import java.util.ArrayList;
import java.util.List;

/**
 * Debian packages that are fetched together, with the dependencies that the host lacks.
 *
 * @param description for messages, such as {@code a container engine}
 */
record PackageSet(String description, List<String> names) {

    static final String IPTABLES = "iptables";

    PackageSet {
        names = List.copyOf(names);
    }

    static PackageSet engine(boolean withIptables) {
        var names = new ArrayList<>(List.of("containerd", "runc", "containernetworking-plugins"));
        if (withIptables) {
            names.add(IPTABLES);
        }
        return new PackageSet("a container engine", names);
    }
}
