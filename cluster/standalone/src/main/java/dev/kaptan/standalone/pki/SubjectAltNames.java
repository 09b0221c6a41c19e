package dev.kaptan.standalone.pki;

import java.util.List;
import java.util.regex.Pattern;

/** Separates hostnames from IP addresses without a DNS lookup. */
final class SubjectAltNames {

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private SubjectAltNames() {}

    static List<String> names(List<String> hosts) {
        return hosts.stream().filter(host -> !ADDRESS.matcher(host).matches()).toList();
    }

    static List<String> addresses(List<String> hosts) {
        return hosts.stream().filter(host -> ADDRESS.matcher(host).matches()).toList();
    }
}
