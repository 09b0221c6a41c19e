package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Function;

/** The strategy for EndpointSlices, based on upstream's registry/discovery/endpointslice. */
public final class EndpointSliceStrategy extends GenerationStrategy {
    private static final int MAX_ENDPOINTS = 1000;
    private static final int MAX_PORTS = 20_000;
    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_HINTS = 8;

    @Override
    public void prepareForCreate(ObjectNode slice) {
        dropTopology(slice);
        super.prepareForCreate(slice);
    }

    /** A change of labels counts as a new generation, because proxies select slices by them. */
    @Override
    public void prepareForUpdate(ObjectNode slice, ObjectNode old) {
        super.prepareForUpdate(slice, old);
        dropTopology(slice);
        KindStrategySupport.bumpGenerationOnChangeOf("labels", slice, old);
    }

    private static void dropTopology(ObjectNode slice) {
        Json.objectsAt(slice, "endpoints")
                .forEach(endpoint -> endpoint.remove("deprecatedTopology"));
    }

    @Override
    public void validateCreate(Field slice) {

        slice.get("addressType").require();
        slice.get("endpoints").limitItems(MAX_ENDPOINTS);
        boolean allowsLoopback = ApiServerEndpointsMatcher.matches(slice.object());
        for (Field endpoint : slice.get("endpoints").items()) {
            validateAddresses(
                    endpoint.get("addresses"), slice.get("addressType").text(), allowsLoopback);
            validateHints(endpoint.get("hints", "forZones"), NameValidation::labelValue);
            validateHints(endpoint.get("hints", "forNodes"), NameValidation::dnsSubdomain);
        }
        Field ports = slice.get("ports");
        ports.limitItems(MAX_PORTS);
        ports.requireUnique(port -> port.get("name"));
        ports.items().stream()
                .map(port -> port.get("name"))
                .filter(name -> !name.isEmpty())
                .forEach(name -> name.check(NameValidation::dnsLabel));
    }

    private static void validateHints(Field hints, Function<String, List<String>> format) {
        hints.limitItems(MAX_HINTS);
        hints.requireUnique(hint -> hint.get("name"));
        hints.items().forEach(hint -> hint.get("name").check(format));
    }

    private static void validateAddresses(Field addresses, String type, boolean allowsLoopback) {
        if (addresses.isEmpty()) {
            addresses.required("must contain at least 1 address");
        }
        addresses.limitItems(MAX_ADDRESSES);
        for (Field address : addresses.items()) {
            if (type.equals("FQDN")) {
                address.checkRequired(EndpointSliceStrategy::domainName);
            } else if (!IpFields.address(address.text()).isEmpty()) {
                address.check(IpFields::address);
            } else if (IpAddress.isIpv4(address.text()) != type.equals("IPv4")) {
                address.reportedAt(addresses).invalid("must be an " + type + " address");
            } else {
                address.check(IpFields::canonicalAddress);
                address.check(allowsLoopback ? IpFields::address : IpFields::endpointAddress);
            }
        }
    }

    private static List<String> domainName(String text) {
        String name = text.replaceFirst("\\.$", "");
        return name.contains(".") || !NameValidation.dnsSubdomain(name).isEmpty()
                ? NameValidation.dnsSubdomain(name)
                : List.of("should be a domain with at least two segments separated by dots");
    }

    @Override
    public void validateUpdate(Field slice, Field old) {

        validateCreate(slice);
        slice.get("addressType").requireUnchanged(old.get("addressType"));
    }

    @Override
    public List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        return old == null && Json.text(slice, "addressType").equals("FQDN")
                ? List.of("spec.addressType: FQDN endpoints are deprecated")
                : List.of();
    }
}
