package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.IpFamily;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The ranges from which Service IPs are allocated: the cluster's primary range and those of
 * additional ServiceCIDRs (KEP-1880).
 */
final class ServiceRanges {

    /** The name of the ServiceCIDR for the primary range. */
    private static final String DEFAULT_CIDR_NAME = "kubernetes";

    private final List<ServiceIpRange> primary;
    private final ServedResource cidrs;

    ServiceRanges(List<ServiceIpRange> primary, ServedResource cidrs) {
        this.primary = primary;
        this.cidrs = cidrs;
    }

    /** Returns a family's ranges in the ready ServiceCIDRs, primary range first. */
    List<ServiceIpRange> ready(IpFamily family) {
        var ranges = new ArrayList<>(primary);
        for (CachedObject cached : cidrs.cache().withOwnWrites().all(cidrs.prefix(""))) {
            ObjectNode cidr = cached.tree();
            boolean isOwn = MetadataFields.name(cidr).equals(DEFAULT_CIDR_NAME);
            if (isOwn && !isReady(cidr)) {
                ranges.subList(0, primary.size()).clear();
            } else if (!isOwn && isReady(cidr)) {
                Json.at(cidr, "spec", "cidrs")
                        .forEach(each -> ranges.addAll(ServiceIpRange.ifUsable(each.asString(""))));
            }
        }
        ranges.removeIf(range -> range.family() != family);
        return ranges;
    }

    /**
     * Returns whether an IP is in a usable Service range. The primary range is always usable,
     * because the {@code kubernetes} Service has its first IP.
     */
    boolean contains(String ip) {
        return primary.stream().anyMatch(range -> range.contains(ip))
                || ready(IpFamily.of(ip)).stream().anyMatch(range -> range.contains(ip));
    }

    /**
     * Returns whether a ServiceCIDR is usable. As in upstream, one without conditions counts as
     * ready, because its controller may not be running.
     */
    private static boolean isReady(ObjectNode cidr) {
        return !MetadataFields.isDeleting(cidr)
                && Json.objectsAt(cidr, "status", "conditions").stream()
                        .filter(condition -> Json.text(condition, "type").equals("Ready"))
                        .allMatch(condition -> Json.text(condition, "status").equals("True"));
    }
}
