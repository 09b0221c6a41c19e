package dev.kaptan.api.engine.registry.service;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * The ranges that Services get addresses from: that of the cluster, and those of further
 * ServiceCIDRs (KEP-1880).
 */
final class ServiceRanges {

    /** The ServiceCIDR that shows the cluster's own range. */
    private static final String OWN = "kubernetes";

    private final ServiceIpRange own;
    private final ServedResource cidrs;

    ServiceRanges(ServiceIpRange own, ServedResource cidrs) {
        this.own = own;
        this.cidrs = cidrs;
    }

    /** Those of ServiceCIDRs that stay, the cluster's own first. */
    List<ServiceIpRange> ready() {
        var ranges = new ArrayList<ServiceIpRange>();
        ranges.add(own);
        for (CachedObject cached : cidrs.cache().withOwnWrites().all(cidrs.prefix(""))) {
            ObjectNode cidr = cached.tree();
            boolean isOwn = MetadataFields.name(cidr).equals(OWN);
            if (isOwn && !isReady(cidr)) {
                ranges.removeFirst();
            } else if (!isOwn && isReady(cidr)) {
                Json.at(cidr, "spec", "cidrs")
                        .forEach(each -> ranges.addAll(ServiceIpRange.ofIpv4(each.asString(""))));
            }
        }
        return ranges;
    }

    /**
     * Whether a Service may ask for an address. One of the cluster's own range always may: without
     * the Service {@code kubernetes}, which has the first, Pods do not find the API.
     */
    boolean contain(String ip) {
        return own.contains(ip) || ready().stream().anyMatch(range -> range.contains(ip));
    }

    /** One without conditions is ready: its controller may not run (upstream's isReady). */
    private static boolean isReady(ObjectNode cidr) {
        return !MetadataFields.deleting(cidr)
                && Json.objectsAt(cidr, "status", "conditions").stream()
                        .filter(condition -> Json.text(condition, "type").equals("Ready"))
                        .allMatch(condition -> Json.text(condition, "status").equals("True"));
    }
}
