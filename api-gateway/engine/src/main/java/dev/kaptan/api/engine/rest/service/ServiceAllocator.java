package dev.kaptan.api.engine.rest.service;

import static java.util.stream.Collectors.joining;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.Reservation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.write.IpAndPortAllocator;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Allocates the cluster IPs and node ports of Services. */
public final class ServiceAllocator implements IpAndPortAllocator {

    private static final String NETWORKING = "networking.k8s.io";

    private final ServedResource services;
    private final IpAddressAllocationStore addresses;
    private final AllocationStore nodePorts;
    private final ServiceRanges ranges;
    private final IpFamilyDefaulter families;
    private final NodePortRange ports;
    private final RandomGenerator random;
    private final ServiceAllocationRepair repair;

    /** The node port range, inclusive at both ends. */
    public record NodePortRange(int first, int last) {

        /** Upstream's default. */
        public static final NodePortRange DEFAULT = new NodePortRange(30000, 32767);

        public boolean contains(int port) {
            return first <= port && port <= last;
        }
    }

    /**
     * Creates the allocator.
     *
     * @param primary the cluster's primary ranges, one for each family; ServiceCIDRs may add others
     */
    public ServiceAllocator(
            KeyValueStore store,
            ServedResources resources,
            List<ServiceIpRange> primary,
            NodePortRange ports,
            Clock clock,
            RandomGenerator random) {
        this.services = resources.require("", "v1", "services");

        this.addresses =
                new IpAddressAllocationStore(
                        resources.require(NETWORKING, "v1", "ipaddresses"), clock, random);
        this.nodePorts =
                new KeyValueAllocationStore(store, "/registry/ranges/servicenodeports/", clock);
        this.families =
                new IpFamilyDefaulter(primary.stream().map(ServiceIpRange::family).toList());
        this.ranges =
                new ServiceRanges(primary, resources.require(NETWORKING, "v1", "servicecidrs"));
        this.ports = ports;
        this.random = random;
        this.repair = new ServiceAllocationRepair(addresses, nodePorts, clock);
    }

    @Override
    public void allocate(AdmissionAttributes request) {
        ObjectNode old = request.oldObject();
        if (request.isFor(NETWORKING, "ipaddresses")
                && request.operation() == Operation.DELETE
                && old != null
                && !request.dryRun()) {
            request.reserve(new IpAddressRestoration(old));
        }
        if (!request.isFor("", "services")) {
            return;
        }
        if (request.operation() == Operation.DELETE && old != null) {
            request.reserve(
                    new PendingAllocations(
                            ServiceAllocations.owner(old),
                            ServiceAllocations.of(old),
                            request.dryRun()));
            return;
        }
        ObjectNode service = request.requireObject();
        var pendingAllocations =
                new PendingAllocations(
                        ServiceAllocations.owner(service),
                        ServiceAllocations.of(old),
                        request.dryRun());
        request.reserve(pendingAllocations);
        ObjectNode spec = Json.ensureObject(service, "spec");
        JsonNode before = old == null ? Json.object() : old.path("spec");
        // An unchanged spec is not checked again, so that any stored Service can be finalized.
        if (!Json.text(spec, "type").equals("ExternalName")
                && (old == null || !spec.equals(before))) {
            families.apply(request.name(), spec, before);
            if (!Json.text(spec, "clusterIP").equals("None")
                    && !Json.text(before, "clusterIP").equals("None")) {
                allocateAddresses(spec, pendingAllocations, request);
            }
        }
        allocatePorts(spec, pendingAllocations, request);
        allocateHealthCheck(spec, pendingAllocations, request);
        pendingAllocations.desired = ServiceAllocations.of(service);
    }

    /**
     * Allocates an address for each family that had none. Validation rejects a change of the
     * others.
     */
    private void allocateAddresses(
            ObjectNode spec, PendingAllocations pendingAllocations, AdmissionAttributes request) {
        List<String> wanted = Json.strings(spec.path("ipFamilies"));
        ArrayNode ips = spec.withArrayProperty("clusterIPs");
        for (int i = pendingAllocations.old.addresses().size(); i < wanted.size(); i++) {
            if (i < ips.size()) {
                requireAddress(ips, i, pendingAllocations, request);
            } else {
                ips.add(freeAddress(IpFamily.named(wanted.get(i)), pendingAllocations));
            }
        }
        spec.set("clusterIP", ips.get(0));
    }

    private void requireAddress(
            ArrayNode ips,
            int index,
            PendingAllocations pendingAllocations,
            AdmissionAttributes request) {
        String ip = ips.get(index).asString();
        String failure = "failed to allocate IP " + ip + ": ";
        if (!ranges.contains(ip)) {
            String valid =
                    ranges.ready(IpFamily.of(ip)).stream()
                            .map(ServiceIpRange::toString)
                            .collect(joining(", "));
            throw invalid(
                    request,
                    "spec.clusterIPs",
                    ips.toString(),
                    failure
                            + "the provided IP (%s) is not in the valid range. The range of valid IPs is %s"
                                    .formatted(ip, valid));
        }
        if (!pendingAllocations.reserveAddress(IpAddress.canonical(ip))) {
            throw invalid(
                    request,
                    "spec.clusterIPs",
                    ips.toString(),
                    failure + "provided IP is already allocated");
        }
    }

    private String freeAddress(IpFamily family, PendingAllocations pendingAllocations) {
        String ip = anyAddress(family, pendingAllocations);
        if (ip == null) {
            addresses.catchUp();
            ip = anyAddress(family, pendingAllocations);
        }
        if (ip == null) {
            throw ApiException.internalError(
                    new IllegalStateException("failed to allocate a serviceIP: range is full"));
        }
        return ip;
    }

    /** Allocates an IP from any Service range of a family. Returns null if all appear full. */
    private @Nullable String anyAddress(IpFamily family, PendingAllocations pendingAllocations) {
        for (ServiceIpRange range : ranges.ready(family)) {
            String ip = freeAddress(range, pendingAllocations);
            if (ip != null) {
                return ip;
            }
        }
        return null;
    }

    /**
     * Allocates a random IP, preferring the upper part of the range so that the lower part stays
     * free for static IPs (KEP-3070). Returns null if the range is full.
     */
    private @Nullable String freeAddress(
            ServiceIpRange range, PendingAllocations pendingAllocations) {
        if (pendingAllocations.dryRun) {
            // The network address, as in upstream, so that a diff is repeatable.
            return range.cidr().at(0).toString();
        }
        int size = range.size();
        int lower = Math.min(Math.max(16, size / 16), 256) % size;
        int start = random.nextInt(size - lower);
        for (int i = 0; i < size; i++) {
            int place =
                    i < size - lower ? lower + (start + i) % (size - lower) : i - (size - lower);
            String ip = range.at(place);
            if (!addresses.isAllocatedInCache(ip) && pendingAllocations.reserveAddress(ip)) {
                return ip;
            }
        }
        return null;
    }

    private void allocatePorts(
            ObjectNode spec, PendingAllocations pendingAllocations, AdmissionAttributes request) {
        String type = Json.text(spec, "type");
        boolean balanced = type.equals("LoadBalancer");
        if (!balanced && !type.equals("NodePort")) {
            return;
        }
        boolean needed = !balanced || spec.path("allocateLoadBalancerNodePorts").asBoolean(true);
        List<ObjectNode> all = Json.objectsAt(spec, "ports");
        for (int i = 0; i < all.size(); i++) {
            int requested = all.get(i).path("nodePort").asInt(0);
            if (requested != 0) {
                String field = "spec.ports[" + i + "].nodePort";
                requireShareable(all.get(i), all.subList(0, i), field, request);
                requirePort(requested, field, pendingAllocations, request);
            } else if (needed) {
                ObjectNode twin =
                        request.oldObject() == null ? withSameNumber(all, all.get(i)) : null;
                all.get(i)
                        .put(
                                "nodePort",
                                twin == null
                                        ? freePort(pendingAllocations)
                                        : twin.path("nodePort").asInt());
            }
        }
    }

    /**
     * A create may share a node port between ports of one number, and an update between protocols.
     */
    private static void requireShareable(
            ObjectNode port, List<ObjectNode> earlier, String field, AdmissionAttributes request) {
        String nodePort = Json.text(port, "nodePort");
        for (ObjectNode other : earlier) {
            if (!Json.text(other, "nodePort").equals(nodePort)) {
                continue;
            }
            if (request.oldObject() == null && !other.path("port").equals(port.path("port"))) {
                throw invalid(request, field, nodePort, "provided port is already allocated");
            }
            if (request.oldObject() != null
                    && other.path("protocol").equals(port.path("protocol"))) {
                throw ApiException.unclassified(
                        "duplicate nodePort: {%s %s}"
                                .formatted(Json.text(port, "protocol"), nodePort));
            }
        }
    }

    /**
     * Returns a port with the same number that has a node port. In a new Service, protocols share
     * it.
     */
    private static @Nullable ObjectNode withSameNumber(List<ObjectNode> ports, ObjectNode port) {
        return ports.stream()
                .filter(other ->
                        other.has("nodePort") && other.path("port").equals(port.path("port")))
                .findFirst()
                .orElse(null);
    }

    /** Allocates the port on which a load balancer checks whether each node has endpoints. */
    private void allocateHealthCheck(
            ObjectNode spec, PendingAllocations pendingAllocations, AdmissionAttributes request) {
        String field = "healthCheckNodePort";
        int requested = spec.path(field).asInt(0);
        boolean needed =
                Json.text(spec, "type").equals("LoadBalancer")
                        && Json.text(spec, "externalTrafficPolicy").equals("Local");
        if (needed && requested == 0) {
            spec.put(field, freePort(pendingAllocations));
        } else if (needed) {
            requirePort(requested, "spec." + field, pendingAllocations, request);
        } else if (requested == 0
                || pendingAllocations.old.nodePorts().contains(Integer.toString(requested))) {
            spec.remove(field);
        } else {
            throw invalid(
                    request,
                    "spec." + field,
                    Integer.toString(requested),
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is"
                            + " 'Local'");
        }
    }

    private void requirePort(
            int port,
            String field,
            PendingAllocations pendingAllocations,
            AdmissionAttributes request) {
        if (pendingAllocations.old.nodePorts().contains(Integer.toString(port))) {
            return;
        }
        if (!ports.contains(port) && !request.dryRun()) { // Upstream's dry run skips this check.

            throw invalid(
                    request,
                    field,
                    Integer.toString(port),
                    "provided port is not in the valid range. The range of valid ports is %d-%d"
                            .formatted(ports.first(), ports.last()));
        }
        if (!pendingAllocations.reservePort(port)) {
            throw invalid(
                    request, field, Integer.toString(port), "provided port is already allocated");
        }
    }

    private int freePort(PendingAllocations pendingAllocations) {
        int size = ports.last() - ports.first() + 1;
        int start = random.nextInt(size);
        for (int i = 0; i < size; i++) {
            int port = ports.first() + (start + i) % size;
            if (!pendingAllocations.holds(port) && pendingAllocations.reservePort(port)) {
                return port;
            }
        }
        throw ApiException.internalError(
                new IllegalStateException("failed to allocate a nodePort: range is full"));
    }

    private static ApiException invalid(
            AdmissionAttributes request, String field, String value, String explanation) {
        var cause =
                new Cause(
                        "FieldValueInvalid", "Invalid value: " + value + ": " + explanation, field);
        return ApiException.invalid("", "Service", request.name(), List.of(cause));
    }

    /**
     * Releases the given IPs and ports, except those that the stored Service uses, because a
     * concurrent write may have assigned them to it.
     */
    private void releaseAll(ServiceAllocations serviceAllocations, String owner) {
        if (serviceAllocations.equals(ServiceAllocations.NONE)) {
            return;
        }
        var kept = heldBy(owner);
        without(serviceAllocations.addresses(), kept.addresses())
                .forEach(ip -> addresses.release(ip, owner));
        without(serviceAllocations.nodePorts(), kept.nodePorts())
                .forEach(port -> nodePorts.release(port, owner));
    }

    /** Returns the Service's current allocations; none if it does not exist. */
    private ServiceAllocations heldBy(String owner) {
        int slash = owner.indexOf('/');
        var key = services.key(owner.substring(0, slash), owner.substring(slash + 1));
        var service = services.read(key);
        return ServiceAllocations.of(service == null ? null : service.object());
    }

    /**
     * Repairs differences between allocations and Services that a crash left behind. Does nothing
     * if it ran in the last few minutes.
     */
    public void repair() {
        if (repair.isDue()) {
            repair.repair(services);
        }
    }

    /** Immediately recreates a deleted IPAddress that a Service still uses. */
    private final class IpAddressRestoration implements Reservation {
        private final String ip;
        private final String owner;

        IpAddressRestoration(ObjectNode address) {
            this.ip = MetadataFields.name(address);
            this.owner = IpAddressAllocationStore.owner(address);
        }

        @Override
        public void commit() {
            if (owner.indexOf('/') > 0 && heldBy(owner).addresses().contains(ip)) {
                addresses.allocate(ip, owner);
            }
        }

        @Override
        public void release() {}
    }

    /** The allocations that one write has made so far. */
    private final class PendingAllocations implements Reservation {
        private final String owner;
        private final ServiceAllocations old;
        private final Set<String> newAddresses = new LinkedHashSet<>();
        private final Set<String> newPorts = new LinkedHashSet<>();
        private final boolean dryRun;
        private ServiceAllocations desired = ServiceAllocations.NONE;

        PendingAllocations(String owner, ServiceAllocations old, boolean dryRun) {
            this.dryRun = dryRun;
            this.owner = owner;
            this.old = old;
        }

        boolean reserveAddress(String ip) {
            return take(addresses, ip, newAddresses);
        }

        boolean reservePort(int port) {
            return take(nodePorts, Integer.toString(port), newPorts);
        }

        private boolean take(AllocationStore allocationStore, String value, Set<String> taken) {
            return switch (dryRun
                    ? allocationStore.peek(value, owner)
                    : allocationStore.allocate(value, owner)) {
                case ALLOCATED -> {
                    taken.add(value);
                    yield true;
                }
                case ALREADY_HELD -> true;
                case UNAVAILABLE -> false;
            };
        }

        boolean holds(int port) {
            String number = Integer.toString(port);
            return newPorts.contains(number) || old.nodePorts().contains(number);
        }

        /** Releases the allocations that the old object had and the new one does not. */
        @Override
        public void commit() {
            if (!dryRun) {
                var left =
                        new ServiceAllocations(
                                without(old.addresses(), desired.addresses()),
                                without(old.nodePorts(), desired.nodePorts()));
                releaseAll(left, owner);
            }
        }

        @Override
        public void release() {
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
