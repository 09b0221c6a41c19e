package dev.kaptan.api.engine.registry.service;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.Reservation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.write.Allocator;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.service.IpLiterals;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import static java.util.stream.Collectors.joining;


import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Cluster addresses and node ports of Services. */
public final class ServiceAllocator implements Allocator {

    private static final String NETWORKING = "networking.k8s.io";

    private final ServedResource services;
    private final LegacyIpAllocations earlier;
    private final IpAddressAllocations addresses;
    private final AllocationStore nodePorts;
    private final ServiceRanges ranges;
    private final NodePortRange ports;
    private final RandomGenerator random;
    private final ServiceAllocationRepair repair;

    /** Ports that Services may take, both ends inclusive. */
    public record NodePortRange(int first, int last) {
        boolean contains(int port) {
            return first <= port && port <= last;
        }
    }

    /**
     * @param range of the cluster; ServiceCIDRs may add others
     */
    public ServiceAllocator(
            KeyValueStore store,
            ServedResources resources,
            ServiceIpRange range,
            NodePortRange ports,
            Clock clock,
            RandomGenerator random) {
        this.services = resources.require("", "v1", "services");
        this.earlier =
                new LegacyIpAllocations(
                        new KeyValueAllocations(store, "/registry/ranges/serviceips/", clock), clock);
        this.addresses =
                new IpAddressAllocations(
                        resources.require(NETWORKING, "v1", "ipaddresses"), earlier, clock, random);
        this.nodePorts = new KeyValueAllocations(store, "/registry/ranges/servicenodeports/", clock);
        this.ranges = new ServiceRanges(range, resources.require(NETWORKING, "v1", "servicecidrs"));
        this.ports = ports;
        this.random = random;
        this.repair = new ServiceAllocationRepair(addresses, nodePorts, clock);
    }

    @Override
    public void allocate(AdmissionRequest request) {
        ObjectNode old = request.old();
        if (request.isAbout(NETWORKING, "ipaddresses")
                && request.operation() == Operation.DELETE
                && old != null
                && !request.dryRun()) {
            request.reserve(new IpAddressRestoration(old));
        }
        if (!request.isAbout("", "services")) {
            return;
        }
        if (request.operation() == Operation.DELETE && old != null) {
            request.reserve(new PendingAllocations(ServiceAllocations.owner(old), ServiceAllocations.of(old), request.dryRun()));
            return;
        }
        ObjectNode service = request.requireObject();
        var taken = new PendingAllocations(ServiceAllocations.owner(service), ServiceAllocations.of(old), request.dryRun());
        request.reserve(taken);
        ObjectNode spec = Json.ensureObject(service, "spec");
        IpFamilyValidator.require(spec, request);
        allocateAddress(spec, taken, request);
        allocatePorts(spec, taken, request);
        allocateHealthCheck(spec, taken, request);
        taken.wanted = ServiceAllocations.of(service);
    }

    private void allocateAddress(ObjectNode spec, PendingAllocations taken, AdmissionRequest request) {
        String ip = Json.text(spec, "clusterIP");
        if (Json.text(spec, "type").equals("ExternalName")) {
            return;
        }
        if (ip.equals("None")) {
            sayFamilies(spec, ip, spec.path("selector").isEmpty());
            return;
        }
        if (ip.isEmpty()) {
            ip = freeAddress(taken);
        } else if (!IpLiterals.valid(ip)) {
            return; // validation says so
        } else if (taken.old.addresses().isEmpty()) {
            requireAddress(ip, taken, request);
        }
        spec.put("clusterIP", ip);
        sayFamilies(spec, ip, false);
    }

    /**
     * What clients count on, upstream's endpoints controller among them.
     *
     * @param any whether somebody else writes the endpoints, which then may have any address
     */
    private static void sayFamilies(ObjectNode spec, String ip, boolean any) {
        if (spec.path("clusterIPs").isEmpty()) {
            spec.putArray("clusterIPs").add(ip);
        }
        if (spec.path("ipFamilies").isEmpty()) {
            var families = spec.putArray("ipFamilies").add("IPv4");
            if (any) {
                families.add("IPv6");
            }
        }
        if (!spec.has("ipFamilyPolicy")) {
            spec.put("ipFamilyPolicy", any ? "RequireDualStack" : "SingleStack");
        }
    }

    private void requireAddress(String ip, PendingAllocations taken, AdmissionRequest request) {
        String failure = "failed to allocate IP " + ip + ": ";
        if (!ranges.contain(ip)) {
            throw invalid(
                    request,
                    "spec.clusterIPs",
                    "[\"%s\"]".formatted(ip),
                    failure
                            + "the provided IP (%s) is not in the valid range. The range of valid IPs is %s"
                                    .formatted(
                                            ip,
                                            ranges.ready().stream()
                                                    .map(ServiceIpRange::toString)
                                                    .collect(joining(", "))));
        }
        if (!taken.takeAddress(ip)) {
            throw invalid(
                    request,
                    "spec.clusterIPs",
                    "[\"%s\"]".formatted(ip),
                    failure + "provided IP is already allocated");
        }
    }

    private String freeAddress(PendingAllocations taken) {
        String ip = anyAddress(taken);
        if (ip == null) {
            addresses.catchUp();
            ip = anyAddress(taken);
        }
        if (ip == null) {
            throw ApiException.internalError(
                    new IllegalStateException("failed to allocate a serviceIP: range is full"));
        }
        return ip;
    }

    /** Null where every range seems full. */
    private @Nullable String anyAddress(PendingAllocations taken) {
        for (ServiceIpRange range : ranges.ready()) {
            String ip = freeAddress(range, taken);
            if (ip != null) {
                return ip;
            }
        }
        return null;
    }

    /**
     * Chooses from the upper part of the range, so that the lower part stays free for static
     * addresses (KEP-3070). Null where it is full.
     */
    private @Nullable String freeAddress(ServiceIpRange range, PendingAllocations taken) {
        int size = range.size();
        int lower = Math.min(Math.max(16, size / 16), 256) % size;
        int start = random.nextInt(size - lower);
        for (int i = 0; i < size; i++) {
            int place =
                    i < size - lower ? lower + (start + i) % (size - lower) : i - (size - lower);
            String ip = range.at(place);
            if (!addresses.seemsTaken(ip) && taken.takeAddress(ip)) {
                return ip;
            }
        }
        return null;
    }

    private void allocatePorts(ObjectNode spec, PendingAllocations taken, AdmissionRequest request) {
        String type = Json.text(spec, "type");
        boolean balanced = type.equals("LoadBalancer");
        if (!balanced && !type.equals("NodePort")) {
            return;
        }
        boolean needed = !balanced || spec.path("allocateLoadBalancerNodePorts").asBoolean(true);
        List<ObjectNode> all = Json.objectsAt(spec, "ports");
        for (int i = 0; i < all.size(); i++) {
            int asked = all.get(i).path("nodePort").asInt(0);
            if (asked != 0) {
                requirePort(asked, "spec.ports[" + i + "].nodePort", taken, request);
            } else if (needed) {
                all.get(i).put("nodePort", freePort(taken));
            }
        }
    }

    /** The port where a load balancer asks each node whether it has endpoints. */
    private void allocateHealthCheck(ObjectNode spec, PendingAllocations taken, AdmissionRequest request) {
        String field = "healthCheckNodePort";
        int asked = spec.path(field).asInt(0);
        boolean needed =
                Json.text(spec, "type").equals("LoadBalancer")
                        && Json.text(spec, "externalTrafficPolicy").equals("Local");
        if (needed && asked == 0) {
            spec.put(field, freePort(taken));
        } else if (needed) {
            requirePort(asked, "spec." + field, taken, request);
        } else if (asked == 0 || taken.old.nodePorts().contains(Integer.toString(asked))) {
            spec.remove(field);
        } else {
            throw invalid(
                    request,
                    "spec." + field,
                    Integer.toString(asked),
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is"
                            + " 'Local'");
        }
    }

    private void requirePort(int port, String field, PendingAllocations taken, AdmissionRequest request) {
        if (taken.old.nodePorts().contains(Integer.toString(port))) {
            return;
        }
        if (!ports.contains(port)) {
            throw invalid(
                    request,
                    field,
                    Integer.toString(port),
                    "provided port is not in the valid range. The range of valid ports is %d-%d"
                            .formatted(ports.first(), ports.last()));
        }
        if (!taken.takePort(port)) {
            throw invalid(
                    request, field, Integer.toString(port), "provided port is already allocated");
        }
    }

    private int freePort(PendingAllocations taken) {
        int size = ports.last() - ports.first() + 1;
        int start = random.nextInt(size);
        for (int i = 0; i < size; i++) {
            int port = ports.first() + (start + i) % size;
            if (!taken.holds(port) && taken.takePort(port)) {
                return port;
            }
        }
        throw ApiException.internalError(
                new IllegalStateException("failed to allocate a nodePort: range is full"));
    }

    private static ApiException invalid(
            AdmissionRequest request, String field, String value, String explanation) {
        var cause =
                new Cause(
                        "FieldValueInvalid", "Invalid value: " + value + ": " + explanation, field);
        return ApiException.invalid("", "Service", request.name(), List.of(cause));
    }

    /** But for what another write has given the Service in the meantime. */
    private void releaseAll(ServiceAllocations holdings, String owner) {
        if (holdings.equals(ServiceAllocations.NOTHING)) {
            return;
        }
        var kept = heldBy(owner);
        without(holdings.addresses(), kept.addresses()).forEach(ip -> addresses.release(ip, owner));
        without(holdings.nodePorts(), kept.nodePorts())
                .forEach(port -> nodePorts.release(port, owner));
    }

    /** What a Service holds now; nothing if there is none. */
    private ServiceAllocations heldBy(String owner) {
        int slash = owner.indexOf('/');
        var key = services.key(owner.substring(0, slash), owner.substring(slash + 1));
        var service = services.read(key);
        return ServiceAllocations.of(service == null ? null : service.object());
    }

    /**
     * Makes claims and Services agree after a crash between the two, and gives the Services of an
     * earlier version their IPAddresses. Later calls do so every few minutes.
     */
    public void repair() {
        if (repair.isDue()) {
            repair.repair(services);
            earlier.retire();
        }
    }

    /** An address that a Service still has is taken again at once when somebody deletes it. */
    private final class IpAddressRestoration implements Reservation {
        private final String ip;
        private final String owner;

        IpAddressRestoration(ObjectNode address) {
            this.ip = MetadataFields.name(address);
            this.owner = IpAddressAllocations.owner(address);
        }

        @Override
        public void keep() {
            if (owner.indexOf('/') > 0 && heldBy(owner).addresses().contains(ip)) {
                addresses.take(ip, owner);
            }
        }

        @Override
        public void giveBack() {}
    }

    /** What one write took so far. */
    private final class PendingAllocations implements Reservation {
        private final String owner;
        private final ServiceAllocations old;
        private final Set<String> newAddresses = new LinkedHashSet<>();
        private final Set<String> newPorts = new LinkedHashSet<>();
        private final boolean dryRun;
        private ServiceAllocations wanted = ServiceAllocations.NOTHING;

        PendingAllocations(String owner, ServiceAllocations old, boolean dryRun) {
            this.dryRun = dryRun;
            this.owner = owner;
            this.old = old;
        }

        boolean takeAddress(String ip) {
            return take(addresses, ip, newAddresses);
        }

        boolean takePort(int port) {
            return take(nodePorts, Integer.toString(port), newPorts);
        }

        private boolean take(AllocationStore claims, String thing, Set<String> taken) {
            return switch (dryRun ? claims.peek(thing, owner) : claims.take(thing, owner)) {
                case TAKEN -> taken.add(thing);
                case HELD -> true;
                case REFUSED -> false;
            };
        }

        boolean holds(int port) {
            String number = Integer.toString(port);
            return newPorts.contains(number) || old.nodePorts().contains(number);
        }

        /** What the old object held and the new one does not goes. */
        @Override
        public void keep() {
            if (!dryRun) {
                var left =
                        new ServiceAllocations(
                                without(old.addresses(), wanted.addresses()),
                                without(old.nodePorts(), wanted.nodePorts()));
                releaseAll(left, owner);
            }
        }

        @Override
        public void giveBack() {
            if (!dryRun) {
                releaseAll(new ServiceAllocations(newAddresses, newPorts), owner);
            }
        }
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        var left = new LinkedHashSet<>(all);
        left.removeAll(some);
        return left;
    }
}
