package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** The strategy for Endpoints, the predecessor of EndpointSlices. */
public final class EndpointsStrategy implements KindStrategy {

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public String deprecationWarning() {
        return "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";
    }

    @Override
    public void validateCreate(Field endpoints) {
        boolean allowsLoopback = ApiServerEndpointsMatcher.matches(endpoints.object());
        endpoints.get("subsets").items().forEach(subset -> validateSubset(subset, allowsLoopback));
    }

    private static void validateSubset(Field subset, boolean allowsLoopback) {
        List<Field> lists = List.of(subset.get("addresses"), subset.get("notReadyAddresses"));
        subset.requiredIf(
                lists.stream().allMatch(Field::isEmpty),
                "must specify `addresses` or `notReadyAddresses`");
        for (Field list : lists) {
            for (Field address : list.items()) {
                address.get("ip")
                        .check(allowsLoopback ? IpFields::address : IpFields::endpointAddress);
            }
        }
        Field ports = subset.get("ports");
        for (Field port : ports.items()) {
            Field name = port.get("name");
            name.requiredIf(name.isEmpty() && ports.size() > 1, "");
            name.checkIfNotEmpty(NameValidation::dnsLabel);
            port.get("appProtocol").checkIfSet(NameValidation::qualifiedName);
            port.get("port").checkPort();
        }
    }

    @Override
    public List<String> warnings(ObjectNode endpoints, @Nullable ObjectNode old) {
        return IpFields.addressWarnings(
                        Field.of(endpoints).get("subsets").items().stream()
                                .flatMap(subset ->
                                        Stream.of(
                                                subset.get("addresses"),
                                                subset.get("notReadyAddresses")))
                                .flatMap(list -> list.items().stream())
                                .map(address -> address.get("ip")))
                .toList();
    }
}
