package dev.kaptan.controller.servicecidr;

import dev.kaptan.api.model.builtin.service.Cidr;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What a ServiceCIDR is told about its use. Pure; texts are upstream's. */
final class ServiceCidrUsage {

    private static final String READY = "Ready";

    private ServiceCidrUsage() {}

    /** Whether a Service has an address that no other ServiceCIDR that stays has, too. */
    static boolean isNeeded(
            ServiceCIDR cidr, Collection<ServiceCIDR> all, Collection<String> addresses) {
        var own = blocks(cidr).toList();
        var others =
                all.stream()
                        .filter(other -> !OwnerReferences.terminating(other))
                        .filter(other ->
                                !other.getMetadata().getName().equals(cidr.getMetadata().getName()))
                        .flatMap(ServiceCidrUsage::blocks)
                        .toList();
        return addresses.stream()
                .filter(ip -> own.stream().anyMatch(block -> block.contains(ip)))
                .anyMatch(ip -> others.stream().noneMatch(block -> block.contains(ip)));
    }

    private static Stream<Cidr> blocks(ServiceCIDR cidr) {
        return cidr.getSpec().getCidrs().stream()
                .flatMap(text -> Stream.ofNullable(Cidr.parse(text)));
    }

    /** The conditions as they should be, those of others among them; null if they are so. */
    static @Nullable List<Condition> conditions(ServiceCIDR cidr, boolean ready, Instant now) {
        var conditions =
                new ArrayList<Condition>(
                        cidr.getStatus() == null ? List.of() : cidr.getStatus().getConditions());
        var status = ready ? "True" : "False";
        boolean said =
                conditions.stream()
                        .anyMatch(each ->
                                READY.equals(each.getType()) && status.equals(each.getStatus()));
        if (said) {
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
