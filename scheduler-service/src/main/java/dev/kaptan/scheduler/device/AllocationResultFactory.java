package dev.kaptan.scheduler.device;

import dev.kaptan.scheduler.device.DeviceSearch.DeviceChoice;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfigurationBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResultBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.OpaqueDeviceConfiguration;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Builds a ResourceClaim's {@code status.allocation} from the selected devices. */
final class AllocationResultFactory {

    private AllocationResultFactory() {}

    static AllocationResult of(
            UnallocatedClaim claim, List<DeviceChoice> choices, String nodeName) {
        return new AllocationResultBuilder()
                .withNodeSelector(nodeSelector(choices, nodeName))
                .withNewDevices()
                .withResults(choices.stream().map(choice -> result(claim, choice)).toList())
                .withConfig(configurations(claim, choices))
                .endDevices()
                .build();
    }

    private static DeviceRequestAllocationResult result(
            UnallocatedClaim claim, DeviceChoice choice) {
        var id = choice.device().id();
        var result =
                new DeviceRequestAllocationResultBuilder()
                        .withRequest(choice.requestedDevices().name())
                        .withDriver(id.driver())
                        .withPool(id.pool())
                        .withDevice(id.device())
                        .withAdminAccess(choice.requestedDevices().admin() ? Boolean.TRUE : null)
                        .withTolerations(choice.requestedDevices().tolerations())
                        .withBindingConditions(choice.device().bindingConditions())
                        .withBindingFailureConditions(choice.device().bindingFailureConditions());
        var share = choice.share();
        if (share != null) {
            // A request gets at most one share of a device.
            String identity =
                    claim.claim().getMetadata().getUid() + "/" + result.getRequest() + "/" + id;
            result.withShareID(
                    UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)).toString());
            share.forEach((name, amount) ->
                    result.addToConsumedCapacity(name, new Quantity(amount.toString())));
        }
        return result.build();
    }

    /**
     * Builds the allocation's configuration list. DeviceClass entries come first, so that the
     * claim's own entries override them.
     */
    private static List<DeviceAllocationConfiguration> configurations(
            UnallocatedClaim claim, List<DeviceChoice> choices) {
        var used = new LinkedHashSet<ParsedDeviceRequest>();
        choices.forEach(choice -> used.add(choice.requestedDevices()));
        var all = new ArrayList<DeviceAllocationConfiguration>();
        var seen = new HashSet<String>();
        for (ParsedDeviceRequest requestedDevices : used) {
            if (seen.add(requestedDevices.className())) {
                List<String> requests =
                        used.stream()
                                .filter(each ->
                                        each.className().equals(requestedDevices.className()))
                                .map(ParsedDeviceRequest::name)
                                .toList();
                claim.classOf(requestedDevices)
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

    private static boolean concerns(List<String> requests, Set<ParsedDeviceRequest> used) {
        return requests.isEmpty()
                || used.stream().anyMatch(requestedDevices -> requestedDevices.isAmong(requests));
    }

    /** Builds one configuration entry. Its request list is empty if it applies to all requests. */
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
     * Returns a selector for the Nodes that can access all chosen devices, or null for all Nodes.
     * If a device's selector has several terms, it cannot be merged, so the result selects only the
     * chosen Node.
     */
    private static @Nullable NodeSelector nodeSelector(
            List<DeviceChoice> choices, String nodeName) {
        var fields = new LinkedHashSet<NodeSelectorRequirement>();
        var expressions = new LinkedHashSet<NodeSelectorRequirement>();
        for (DeviceChoice choice : choices) {
            NodeSelector selector = choice.device().nodeSelector();
            if (choice.device().bindsToNode()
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
