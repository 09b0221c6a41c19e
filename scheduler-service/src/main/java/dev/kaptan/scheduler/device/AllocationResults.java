package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.device.DeviceSearch.DeviceChoice;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfigurationBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.OpaqueDeviceConfiguration;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Writes down which devices a claim gets, as {@code status.allocation} has it. */
final class AllocationResults {

    private AllocationResults() {}

    static AllocationResult of(UnallocatedClaim claim, List<DeviceChoice> choices, String nodeName) {
        return new AllocationResultBuilder()
                .withNodeSelector(nodeSelector(choices, nodeName))
                .withNewDevices()
                .withResults(choices.stream().map(AllocationResults::result).toList())
                .withConfig(configurations(claim, choices))
                .endDevices()
                .build();
    }

    private static DeviceRequestAllocationResult result(DeviceChoice choice) {
        var id = choice.device().id();
        return new DeviceRequestAllocationResultBuilder()
                .withRequest(choice.wanted().name())
                .withDriver(id.driver())
                .withPool(id.pool())
                .withDevice(id.device())
                .withAdminAccess(choice.wanted().admin() ? Boolean.TRUE : null)
                .withTolerations(choice.wanted().tolerations())
                .build();
    }

    /** Those of the classes first, so that drivers let the claim's own override them. */
    private static List<DeviceAllocationConfiguration> configurations(
            UnallocatedClaim claim, List<DeviceChoice> choices) {
        var used = new LinkedHashSet<RequestedDevices>();
        choices.forEach(choice -> used.add(choice.wanted()));
        var all = new ArrayList<DeviceAllocationConfiguration>();
        var seen = new HashSet<String>();
        for (RequestedDevices wanted : used) {
            if (seen.add(wanted.className())) {
                List<String> requests =
                        used.stream()
                                .filter(each -> each.className().equals(wanted.className()))
                                .map(RequestedDevices::name)
                                .toList();
                claim.classOf(wanted)
                        .getSpec()
                        .getConfig()
                        .forEach(each ->
                                all.add(
                                        configuration(
                                                claim, "FromClass", requests, each.getOpaque())));
            }
        }
        var devices = claim.claim().getSpec().getDevices();
        if (devices != null) {
            devices.getConfig().stream()
                    .filter(each -> concerns(each.getRequests(), used))
                    .forEach(each ->
                            all.add(
                                    configuration(
                                            claim,
                                            "FromClaim",
                                            each.getRequests(),
                                            each.getOpaque())));
        }
        return all;
    }

    private static boolean concerns(List<String> requests, Set<RequestedDevices> used) {
        return requests.isEmpty() || used.stream().anyMatch(wanted -> wanted.isAmong(requests));
    }

    /** One that is for every request names none of them. */
    private static DeviceAllocationConfiguration configuration(
            UnallocatedClaim claim,
            String source,
            List<String> requests,
            @Nullable OpaqueDeviceConfiguration opaque) {
        return new DeviceAllocationConfigurationBuilder()
                .withSource(source)
                .withRequests(
                        requests.size() == claim.requests().size()
                                ? List.of()
                                : List.copyOf(requests))
                .withOpaque(opaque)
                .build();
    }

    /**
     * Selects the Nodes on which all devices can be used; null for every Node. Several terms cannot
     * be joined with those of other devices: such a claim stays on the Node that it is for.
     */
    private static @Nullable NodeSelector nodeSelector(List<DeviceChoice> choices, String nodeName) {
        var fields = new LinkedHashSet<NodeSelectorRequirement>();
        var expressions = new LinkedHashSet<NodeSelectorRequirement>();
        for (DeviceChoice choice : choices) {
            NodeSelector selector = choice.device().nodeSelector();
            if (choice.device().nodeName() != null
                    || (selector != null && selector.getNodeSelectorTerms().size() > 1)) {
                return new NodeSelectorBuilder()
                        .addNewNodeSelectorTerm()
                        .addNewMatchField()
                        .withKey("metadata.name")
                        .withOperator("In")
                        .withValues(nodeName)
                        .endMatchField()
                        .endNodeSelectorTerm()
                        .build();
            }
            if (selector != null) {
                NodeSelectorTerm term = selector.getNodeSelectorTerms().getFirst();
                fields.addAll(term.getMatchFields());
                expressions.addAll(term.getMatchExpressions());
            }
        }
        return fields.isEmpty() && expressions.isEmpty()
                ? null
                : new NodeSelectorBuilder()
                        .addNewNodeSelectorTerm()
                        .withMatchFields(new ArrayList<>(fields))
                        .withMatchExpressions(new ArrayList<>(expressions))
                        .endNodeSelectorTerm()
                        .build();
    }
}
