package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.net.IpPrefix;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the allocation, consumers and device statuses of a ResourceClaim as upstream does. */
final class ResourceClaimStatusValidation {
    private static final int MAX_CONSUMERS = 256;
    private static final int MAX_RESULTS = 32;
    private static final int MAX_CONDITIONS = 8;
    private static final int MAX_INTERFACE_NAME_LENGTH = 256;
    private static final int MAX_HARDWARE_ADDRESS_LENGTH = 128;

    private ResourceClaimStatusValidation() {}

    static void validate(Field claim, Field oldClaim) {
        Field old = oldClaim.get("status");
        Field allocation = claim.get("status", "allocation");
        if (allocation.isSet() && old.get("allocation").isSet()) {
            allocation.requireUnchanged(old.get("allocation"));
        } else if (allocation.isSet()) {
            validateAllocation(allocation, claim.get("spec", "devices", "requests"));
        }
        validateConsumers(claim, old.get("reservedFor"));
        Set<JsonNode> allocated =
                allocation.get("devices", "results").items().stream()
                        .map(ResourceClaimStatusValidation::id)
                        .collect(Collectors.toSet());
        Field devices = claim.get("status", "devices");
        DeviceNames.requireDistinct(devices, ResourceClaimStatusValidation::id);
        for (Field device : devices.items()) {
            if (!allocated.contains(id(device))) {
                device.invalidValue(id(device), "must be an allocated device in the claim");
            }
            validateDevice(device);
        }
    }

    /** Returns the fields that identify a device, or one share of it. */
    private static JsonNode id(Field device) {
        return ((ObjectNode) device.value())
                .deepCopy()
                .retain("driver", "pool", "device", "shareID");
    }

    private static void validateAllocation(Field allocation, Field requests) {
        var names = new HashSet<String>();
        for (Field request : requests.items()) {
            names.add(request.get("name").text());
            request.get("firstAvailable")
                    .items()
                    .forEach(each ->
                            names.add(request.get("name").text() + "/" + each.get("name").text()));
        }
        Consumer<Field> requireRequest =
                name ->
                        name.invalidIf(
                                !names.contains(name.text()),
                                ResourceClaimValidation.UNKNOWN_REQUEST);
        allocation.get("devices", "results").limitItems(MAX_RESULTS);
        for (Field result : allocation.get("devices", "results").items()) {
            requireRequest.accept(result.get("request"));
            DeviceNames.validateId(result);
            DeviceBindingValidation.validate(result);
            result.get("shareID").checkIfSet(DeviceNames::shareId);
            result.get("tolerations").items().forEach(ResourceClaimValidation::validateToleration);
        }
        for (Field config : allocation.get("devices", "config").items()) {
            config.get("source").require();
            config.get("source").requireOneOf("FromClaim", "FromClass");
            config.get("requests").items().forEach(requireRequest);
            Field opaque = config.get("opaque");
            opaque.requiredIf(!opaque.isSet(), "");
            if (opaque.isSet()) {
                VolumeSourceValidation.validateDriverName(opaque.get("driver"));
                opaque.get("parameters").requiredIf(!opaque.has("parameters"), "");
                opaque.get("parameters").requireObjectIfSet();
            }
        }
        Field nodes = allocation.get("nodeSelector");
        if (nodes.isSet()) {
            NodeSelectorValidation.validateRequired(nodes);
        }
    }

    private static void validateConsumers(Field claim, Field old) {
        Field consumers = claim.get("status", "reservedFor");
        consumers.limitItems(MAX_CONSUMERS);
        DeviceNames.requireDistinct(consumers, consumer -> consumer.get("uid").value());
        consumers
                .items()
                .forEach(consumer ->
                        Stream.of("resource", "name", "uid")
                                .map(consumer::get)
                                .forEach(Field::require));
        if (!claim.get("status", "allocation").isSet()) {
            consumers.forbidIfSet("may not be specified when `allocated` is not set");
        } else if (claim.get("metadata", "deletionTimestamp").isSet()
                && !old.value().values().containsAll(consumers.value().values())) {
            consumers.forbidden(
                    "new entries may not be added while `deallocationRequested` or"
                            + " `deletionTimestamp` are set");
        }
    }

    private static void validateDevice(Field device) {
        device.get("shareID").checkIfSet(DeviceNames::shareId);
        Field conditions = device.get("conditions");
        conditions.limitItems(MAX_CONDITIONS);
        ConditionValidation.validate(conditions);
        device.get("data").requireObjectIfSet();
        Field network = device.get("networkData");
        network.get("interfaceName").limitLength(MAX_INTERFACE_NAME_LENGTH);
        network.get("hardwareAddress").limitLength(MAX_HARDWARE_ADDRESS_LENGTH);
        network.get("ips").requireUnique(ip -> ip);
        network.get("ips")
                .items()
                .forEach(ip ->
                        ip.invalidIf(
                                IpPrefix.parseOrNull(ip.text()) == null,
                                "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or"
                                        + " 2001:db8::1/64)"));
    }
}
