package dev.kaptan.controller.servicecidr;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Computes whether a ServiceCIDR is in use, and its Ready condition. Has no side effects; the
 * messages match upstream's.
 */
final class ServiceCidrUsage {

    private static final String READY = "Ready";

    private ServiceCidrUsage() {}

    /**
     * Returns whether a Service IP lies in this ServiceCIDR and in no other non-terminating one.
     */
    static boolean isNeeded(
            ServiceCIDR cidr, Collection<ServiceCIDR> all, Collection<String> addresses) {
        var own = blocks(cidr).toList();
        var others =
                all.stream()
                        .filter(other -> !OwnerReferences.isTerminating(other))
                        .filter(other ->
                                !other.getMetadata().getName().equals(cidr.getMetadata().getName()))
                        .flatMap(ServiceCidrUsage::blocks)
                        .toList();
        return addresses.stream()
                .filter(ip ->
                        own.stream()
                                .anyMatch(block -> block.contains(IpAddress.parse(ip).unmapped())))
                .anyMatch(ip ->
                        others.stream()
                                .noneMatch(
                                        block -> block.contains(IpAddress.parse(ip).unmapped())));
    }

    private static Stream<IpPrefix> blocks(ServiceCIDR cidr) {
        return cidr.getSpec().getCidrs().stream()
                .flatMap(text -> Stream.ofNullable(IpPrefix.parseLenient(text)));
    }

    /**
     * Returns the desired conditions, including those of other controllers; null if they are up to
     * date.
     */
    static @Nullable List<Condition> conditions(ServiceCIDR cidr, boolean ready, Instant now) {
        var conditions =
                new ArrayList<Condition>(
                        cidr.getStatus() == null ? List.of() : cidr.getStatus().getConditions());
        var status = ready ? "True" : "False";
        boolean output =
                conditions.stream()
                        .anyMatch(each ->
                                READY.equals(each.getType()) && status.equals(each.getStatus()));
        if (output) {
            return null;
        }
        conditions.removeIf(each -> READY.equals(each.getType()));
        conditions.add(
                new ConditionBuilder()
                        .withType(READY)
                        .withStatus(status)
                        .withReason(ready ? "" : "Terminating")
                        .withMessage(
                                ready
                                        ? "Kubernetes Service CIDR is ready"
                                        : "There are still IPAddresses referencing the ServiceCIDR,"
                                                + " please remove them or create a new ServiceCIDR")
                        .withLastTransitionTime(ApiTimestamps.seconds(now))
                        .build());
        return conditions;
    }
}
