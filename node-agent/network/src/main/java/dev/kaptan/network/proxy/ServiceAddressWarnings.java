package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.event.WarningEvents;

import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** Tells users which addresses and ports their Services do not get on this host. */
final class ServiceAddressWarnings {

    private static final String REASON = "AddressRefused";

    /** In one round: the events of all others wait in the same queue. */
    static final int MOST_OF_ONE = 20;

    private final WarningEvents complaints;
    private final BiFunction<String, String, @Nullable Service> services;
    private final Map<ObjectKey, List<String>> foreign = new HashMap<>();
    private final Map<ObjectKey, List<String>> oversized = new HashMap<>();
    private final Map<String, Integer> told = new HashMap<>();

    /**
     * @param services finds them by namespace and name
     */
    ServiceAddressWarnings(WarningEvents complaints, BiFunction<String, String, @Nullable Service> services) {
        this.complaints = complaints;
        this.services = services;
    }

    /**
     * @param addresses external ones that the Service may not have
     */
    void follow(ObjectKey service, List<String> addresses) {
        if (addresses.isEmpty()) {
            foreign.remove(service);
        } else {
            foreign.put(service, addresses);
        }
    }

    /**
     * @param warnings about the {@link ServiceLimits} that the Service exceeds
     */
    void exceeds(ObjectKey service, List<String> warnings) {
        if (warnings.isEmpty()) {
            oversized.remove(service);
        } else {
            oversized.put(service, warnings);
        }
    }

    /**
     * @param listening what programs of this machine have, as {@link HostListeningPorts#read} says
     */
    void tell(DesiredRules rules, Set<String> listening) {
        told.clear();
        oversized.forEach((key, warnings) -> {
            var service = services.apply(key.requiredNamespace(), key.name());
            if (service != null) {
                warnings.forEach(message -> complaints.add(service, "ServiceTooLarge", message));
            }
        });
        foreign.forEach((service, addresses) ->
                addresses.forEach(address ->
                        tell(
                                service.toString(),
                                "the external address %s does not lead to this Service: it belongs to the cluster or to each machine itself"
                                        .formatted(address))));
        rules.lost()
                .forEach(lost ->
                        tell(
                                lost.owner(),
                                "%s does not lead to this Service: %s has it"
                                        .formatted(words(lost.id()), lost.holder())));
        for (var key : listening) {
            var nodePort = ServiceChain.FrontendType.NODE_PORT.set(key.substring(key.indexOf(" . ") + 3));
            for (var id : List.of(key, nodePort)) {
                var holder = rules.holder(id);
                if (holder != null) {
                    tell(
                            holder,
                            "%s does not lead to this Service: another program listens there"
                                    .formatted(words(key)));
                }
            }
        }
        complaints.end();
    }

    /** From {@code 192.0.2.1 . tcp . 80}. */
    private static String words(String key) {
        var parts = key.split(" \\. ", -1);
        return parts.length == 3 ? "%s port %s of %s".formatted(parts[1], parts[2], parts[0]) : key;
    }

    private void tell(String owner, String message) {
        if (told.merge(owner, 1, Integer::sum) > MOST_OF_ONE) {
            return;
        }
        int slash = owner.indexOf('/');
        var service =
                slash <= 0
                        ? null
                        : services.apply(owner.substring(0, slash), owner.substring(slash + 1));
        if (service != null) {
            complaints.add(service, REASON, message);
        }
    }
}
