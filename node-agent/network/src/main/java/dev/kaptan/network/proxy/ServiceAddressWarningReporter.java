package dev.kaptan.network.proxy;

import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Emits warning Events for the Service addresses and ports that this host does not serve. */
final class ServiceAddressWarningReporter {

    private static final String REASON = "AddressRefused";

    /**
     * The maximum number of Events for one Service per sync, so that it cannot fill the shared
     * Event queue.
     */
    static final int MAX_EVENTS_PER_SERVICE = 20;

    private final WarningEventReporter warningEvents;
    private final BiFunction<String, String, @Nullable Service> services;
    private final Map<ObjectKey, List<String>> rejectedAddresses = new HashMap<>();
    private final Map<ObjectKey, List<String>> oversized = new HashMap<>();
    private final Map<String, Integer> eventCounts = new HashMap<>();

    /**
     * Creates the reporter.
     *
     * @param services looks up a Service by namespace and name
     */
    ServiceAddressWarningReporter(
            WarningEventReporter warningEvents,
            BiFunction<String, String, @Nullable Service> services) {
        this.warningEvents = warningEvents;
        this.services = services;
    }

    /** Records the external IPs that a Service specifies but may not use. */
    void setRejectedAddresses(ObjectKey service, List<String> addresses) {
        set(rejectedAddresses, service, addresses);
    }

    /** Records the warnings about the {@link ServiceLimits} that a Service exceeds. */
    void setLimitWarnings(ObjectKey service, List<String> warnings) {
        set(oversized, service, warnings);
    }

    private static void set(
            Map<ObjectKey, List<String>> byService, ObjectKey service, List<String> values) {
        if (values.isEmpty()) {
            byService.remove(service);
        } else {
            byService.put(service, values);
        }
    }

    /**
     * Emits the warning Events for all Services.
     *
     * @param listening the sockets of host processes, from {@link HostListeningPorts#read}
     * @param unrelayed the ports for which the relay has closed an address
     * @param refusals the ports of the host that Ingresses and Gateways do not get
     */
    void report(
            DesiredNftRules rules,
            Set<String> listening,
            Set<HostPort> unrelayed,
            List<HostPortAllocator.Refusal> refusals) {
        eventCounts.clear();
        oversized.forEach((key, warnings) -> {
            var service = services.apply(key.requiredNamespace(), key.name());
            if (service != null) {
                warnings.forEach(message -> warningEvents.add(service, "ServiceTooLarge", message));
            }
        });
        rejectedAddresses.forEach((service, addresses) ->
                addresses.forEach(address ->
                        report(
                                service.toString(),
                                "the external address %s is not routed to this Service: it is reserved for the cluster or local to each host"
                                        .formatted(address))));
        refusals.forEach(each ->
                report(
                        each.service().toString(),
                        "%s is not routed to this Service: %s"
                                .formatted(describe(each.port().key()), each.reason())));
        rules.lostClaims()
                .forEach(lost ->
                        report(
                                lost.owner(),
                                "%s is not routed to this Service: %s already uses it"
                                        .formatted(describe(lost.id()), lost.holder())));
        for (var key : listening) {
            var nodePort =
                    ServiceChain.FrontendType.NODE_PORT.set(key.substring(key.indexOf(" . ") + 3));
            for (var id : List.of(key, nodePort)) {
                var holder = rules.holder(id);
                if (holder != null) {
                    report(
                            holder,
                            "%s is not routed to this Service: another program listens there"
                                    .formatted(describe(key)));
                }
            }
        }
        for (var port : unrelayed) {
            var holder = rules.holder(port.key());
            if (holder != null) {
                report(
                        holder,
                        "%s is closed: without nftables, the program that has %s port %d of the host would get this Service's traffic"
                                .formatted(port.address(), port.protocol(), port.number()));
            }
        }
        warningEvents.endSync();
    }

    /** Formats an nftables key like {@code 192.0.2.1 . tcp . 80} as "tcp port 80 of 192.0.2.1". */
    private static String describe(String key) {
        var parts = key.split(" \\. ", -1);
        return parts.length == 3 ? "%s port %s of %s".formatted(parts[1], parts[2], parts[0]) : key;
    }

    private void report(String owner, String message) {
        if (eventCounts.merge(owner, 1, Integer::sum) > MAX_EVENTS_PER_SERVICE) {
            return;
        }
        int slash = owner.indexOf('/');
        var service =
                slash <= 0
                        ? null
                        : services.apply(owner.substring(0, slash), owner.substring(slash + 1));
        if (service != null) {
            warningEvents.add(service, REASON, message);
        }
    }
}
