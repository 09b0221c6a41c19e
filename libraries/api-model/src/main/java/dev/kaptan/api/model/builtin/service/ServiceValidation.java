package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import java.util.HashSet;
import java.util.Set;

/** Validates Services as upstream does. */
final class ServiceValidation {

    private ServiceValidation() {}

    static void validate(Field service, KubernetesRelease release) {
        Field spec = service.get("spec");
        Field type = spec.get("type");
        boolean headless = spec.get("clusterIP").is("None");
        if (!headless && !type.is("ExternalName")) {
            spec.get("ports").require();
        }
        if (headless && (type.is("NodePort") || type.is("LoadBalancer"))) {
            spec.get("clusterIPs")
                    .item(0)
                    .invalid("None", "may not be set to 'None' for " + type.text() + " services");
        }
        if (type.is("ExternalName")) {
            spec.get("externalName")
                    .checkRequired(
                            name -> NameValidation.dnsSubdomain(name.replaceFirst("\\.\\z", "")));
        }
        ObjectMetaValidation.validateLabels(spec.get("selector"));
        validatePorts(spec.get("ports"), type);
        ClusterIpValidation.validate(spec);
        spec.get("healthCheckNodePort").or(1).checkPort();
        spec.get("externalIPs").items().forEach(ip -> ip.check(IpFields::endpointAddress));
        ServiceTrafficValidation.validate(service, release);
    }

    private static void validatePorts(Field ports, Field type) {
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.get("name");
            if (name.isEmpty()) {
                name.requiredIf(ports.size() > 1, "");
            } else {
                name.check(NameValidation::dnsLabel);
                name.requireNew(names);
            }
            port.get("port").checkPort();
            port.get("appProtocol").checkIfSet(NameValidation::qualifiedName);
            port.get("targetPort").checkPort();
            String protocol = port.get("protocol").text();
            if (!numbers.add(port.get("port").number() + "/" + protocol)) {
                port.duplicate();
            }
            Field nodePort = port.get("nodePort");
            if (nodePort.isSet() && !nodePorts.add(nodePort.text() + "/" + protocol)) {
                nodePort.duplicate();
            }
            if (type.is("ClusterIP")) {
                nodePort.forbidIfSet("may not be used when `type` is 'ClusterIP'");
            }
        }
    }

    static void validateUpdate(Field service, Field old, KubernetesRelease release) {
        Field spec = service.get("spec");
        Field before = old.get("spec");
        ClusterIpValidation.validateUpdate(spec, before);
        validate(service, release);
        if (spec.get("type").is("LoadBalancer") && before.get("type").is("LoadBalancer")) {
            Field balancerClass = spec.get("loadBalancerClass");
            balancerClass.invalidIf(
                    balancerClass.differsFrom(before.get("loadBalancerClass")),
                    "may not change once set");
        }
        Field healthCheck = spec.get("healthCheckNodePort");
        healthCheck.forbiddenIf(
                healthCheck.isSet()
                        && before.has("healthCheckNodePort")
                        && healthCheck.differsFrom(before.get("healthCheckNodePort")),
                "field is immutable");
    }
}
