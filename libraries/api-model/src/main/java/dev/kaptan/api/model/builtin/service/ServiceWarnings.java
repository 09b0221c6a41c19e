package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Produces upstream's warnings for the fields of a Service that are deprecated, ignored or
 * ambiguous.
 */
final class ServiceWarnings {
    private ServiceWarnings() {}

    static List<String> of(Field service) {
        Field spec = service.get("spec");
        var warnings = new ArrayList<String>();
        if (service.get("metadata", "annotations")
                .key(ServiceTrafficValidation.TOPOLOGY_HINTS)
                .isSet()) {
            warnings.add(
                    "annotation %s is deprecated, please use %s instead"
                            .formatted(
                                    ServiceTrafficValidation.TOPOLOGY_HINTS,
                                    ServiceTrafficValidation.TOPOLOGY_MODE));
        }
        IpFields.addressWarnings(spec.get("clusterIPs").items().stream()).forEach(warnings::add);
        if (spec.get("clusterIP").is("None")) {
            Stream.of("loadBalancerIP", "externalIPs")
                    .map(spec::get)
                    .filter(Field::isSet)
                    .forEach(field ->
                            warnings.add(field.path() + " is ignored for headless services"));
            if (!spec.get("sessionAffinity").is("None")) {
                warnings.add("spec.SessionAffinity is ignored for headless services");
            }
        }
        IpFields.addressWarnings(
                        Stream.concat(
                                spec.get("externalIPs").items().stream(),
                                Stream.of(spec.get("loadBalancerIP"))))
                .forEach(warnings::add);
        spec.get("loadBalancerSourceRanges").items().stream()
                .flatMap(IpFields::cidrWarnings)
                .forEach(warnings::add);
        boolean isExternal = spec.get("type").is("ExternalName");
        Field ignored = spec.get(isExternal ? "externalIPs" : "externalName");
        if (ignored.isSet()) {
            warnings.add(
                    "%s is ignored when spec.type is %s\"ExternalName\""
                            .formatted(ignored.path(), isExternal ? "" : "not "));
        }
        if (spec.has("externalIPs") && !isExternal && !spec.get("clusterIP").is("None")) {
            warnings.add(
                    "spec.externalIPs is deprecated and may no longer be implemented in some"
                            + " clusters");
        }
        Field distribution = spec.get("trafficDistribution");
        if (distribution.is("PreferClose")) {
            warnings.add(
                    distribution.warning("\"PreferClose\" is deprecated; use \"PreferSameZone\""));
        }
        return warnings;
    }
}
