package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Backtracking search for devices on one Node that satisfy all requests of all claims. Returns the
 * first solution, trying alternatives and devices in order. Has no side effects.
 */
final class DeviceSearch {

    /** The maximum number of devices per claim (upstream's AllocationResultsMaxSize). */
    private static final int MAX_RESULTS = 32;

    /**
     * How many constraint or counter comparisons count as one step of the {@link
     * DeviceSearchBudget}.
     */
    private static final int COMPARISONS_PER_STEP = 8;

    /** A device chosen for a request. */
    record DeviceChoice(ParsedDeviceRequest requestedDevices, PooledDevice device) {

        /**
         * Returns the capacities that it consumes, or null if it is no share or not a valid one.
         */
        @Nullable Map<String, Quantity> share() {
            return device.isShareable() ? device.share(requestedDevices.capacity()) : null;
        }
    }

    private final List<UnallocatedClaim> claims;
    private final List<PooledDevice> devices;
    private final DeviceUsage usage;
    private final DeviceSelectorEvaluator selectors;
    private final DeviceSearchBudget searchBudget;
    private final List<List<DeviceChoice>> chosen = new ArrayList<>();
    private final Map<ParsedDeviceRequest, Map<PooledDevice, Boolean>> selected =
            new IdentityHashMap<>();

    /**
     * Caches each pool's remaining counters, before subtracting the devices chosen in this search.
     */
    private final Map<ResourcePool, Map<String, Quantity>> counters = new IdentityHashMap<>();

    /**
     * Creates a search on one Node.
     *
     * @param devices the devices that the Node can access
     * @param usage what is already allocated
     */
    DeviceSearch(
            List<UnallocatedClaim> claims,
            List<PooledDevice> devices,
            DeviceUsage usage,
            DeviceSelectorEvaluator selectors,
            DeviceSearchBudget searchBudget) {
        this.claims = claims;
        this.devices = devices;
        this.usage = usage;
        this.selectors = selectors;
        this.searchBudget = searchBudget;
        claims.forEach(claim -> chosen.add(new ArrayList<>()));
    }

    /**
     * Returns the devices for each claim, or an empty list if there are not enough.
     *
     * @throws DeviceAllocationException if the search cannot be completed
     */
    List<List<DeviceChoice>> run() {
        return allocateClaim(0) ? chosen : List.of();
    }

    private boolean allocateClaim(int claim) {
        return claim == claims.size() || allocateRequest(claim, 0);
    }

    private boolean allocateRequest(int claim, int request) {
        var requests = claims.get(claim).requests();
        if (request == requests.size()) {
            return allocateClaim(claim + 1);
        }
        for (ParsedDeviceRequest requestedDevices : requests.get(request)) {
            boolean found =
                    requestedDevices.all()
                            ? allocateAll(claim, request, requestedDevices)
                            : allocateExactCount(
                                    claim,
                                    request,
                                    requestedDevices,
                                    requestedDevices.count(),
                                    startIndex(claim, request, requestedDevices));
            if (found) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the index of the first device to try. If the request is equivalent to the previous
     * one, the search continues after that request's devices, which avoids trying permutations.
     */
    private int startIndex(int claim, int request, ParsedDeviceRequest requestedDevices) {
        var requested = claims.get(claim);
        if (request == 0
                || requested.requests().get(request).size() > 1
                || requested.requests().get(request - 1).size() > 1) {
            return 0;
        }
        ParsedDeviceRequest before = requested.requests().get(request - 1).getFirst();
        boolean alike =
                before.count() > 0
                        && before.isEquivalentTo(requestedDevices)
                        && requested.constraints().stream()
                                .map(DeviceConstraint::getRequests)
                                .allMatch(each ->
                                        before.isAmong(each) == requestedDevices.isAmong(each));
        return alike && devices.stream().noneMatch(PooledDevice::isShareable)
                ? devices.indexOf(chosen.get(claim).getLast().device()) + 1
                : 0;
    }

    /** Chooses the missing devices of a request by backtracking, trying each combination once. */
    private boolean allocateExactCount(
            int claim, int request, ParsedDeviceRequest requestedDevices, int missing, int from) {
        if (missing == 0) {
            return allocateRequest(claim, request + 1);
        }
        var own = chosen.get(claim);
        if (own.size() + missing > MAX_RESULTS) {
            return false;
        }
        for (int i = from; i <= devices.size() - missing; i++) {
            PooledDevice device = devices.get(i);
            if (device.pool().problem() == null && isUsable(claim, requestedDevices, device)) {
                own.add(new DeviceChoice(requestedDevices, device));
                if (allocateExactCount(claim, request, requestedDevices, missing - 1, i + 1)) {
                    return true;
                }
                own.removeLast();
            }
        }
        return false;
    }

    private boolean allocateAll(int claim, int request, ParsedDeviceRequest requestedDevices) {
        var own = chosen.get(claim);
        int before = own.size();
        boolean complete = true;
        for (PooledDevice device : devices) {
            searchBudget.consume(1);
            if (device.pool().problem() != null) {
                throw new InvalidDeviceRequestException(
                        "claim %s, request %s: asks for all devices, but resource pool %s is currently %s"
                                .formatted(
                                        claims.get(claim).name(),
                                        requestedDevices.name(),
                                        device.pool(),
                                        device.pool().problem()));
            }
            if (complete && isSelected(claim, requestedDevices, device)) {
                complete = own.size() < MAX_RESULTS && isUsable(claim, requestedDevices, device);
                own.add(new DeviceChoice(requestedDevices, device));
            }
        }
        if (complete && own.size() > before && allocateRequest(claim, request + 1)) {
            return true;
        }
        own.subList(before, own.size()).clear();
        return false;
    }

    private boolean isUsable(int claim, ParsedDeviceRequest requestedDevices, PooledDevice device) {
        searchBudget.consume(1);
        return isFree(claim, requestedDevices, device)
                && isSelected(claim, requestedDevices, device)
                && requestedDevices.toleratesAll(device.taints())
                && isCompatibleWithChosen(claim, requestedDevices, device);
    }

    /** Checks constraints and counters against all devices chosen so far. */
    private boolean isCompatibleWithChosen(
            int claim, ParsedDeviceRequest requestedDevices, PooledDevice device) {
        var constraints = claims.get(claim).constraints();
        long rules = constraints.size() + device.consumed().size();
        int choices = chosen.stream().mapToInt(List::size).sum();
        searchBudget.consume(rules * (choices + 1) / COMPARISONS_PER_STEP);
        return constraints.stream()
                        .allMatch(each ->
                                satisfies(each, chosen.get(claim), requestedDevices, device))
                && (requestedDevices.admin() || isWithinCounters(device));
    }

    /**
     * Returns whether a device can be chosen. A request with admin access may choose a device that
     * another claim uses.
     */
    private boolean isFree(int claim, ParsedDeviceRequest requestedDevices, PooledDevice device) {
        if (requestedDevices.admin()) {
            return !has(chosen.get(claim), device);
        }
        return device.isShareable()
                ? !usage.taken().test(device.id())
                        && hasCapacityLeft(new DeviceChoice(requestedDevices, device))
                : !isInUse(device);
    }

    private boolean isInUse(PooledDevice device) {
        return usage.isInUse(device.id()) || chosen.stream().anyMatch(own -> has(own, device));
    }

    private boolean hasCapacityLeft(DeviceChoice choice) {
        var share = choice.share();
        if (share == null) {
            return false;
        }
        var total = new HashMap<>(share);
        var others =
                chosen.stream()
                        .flatMap(List::stream)
                        .filter(other ->
                                other.device() == choice.device()
                                        && !other.requestedDevices().admin())
                        .map(DeviceChoice::share);
        Stream.concat(others, Stream.ofNullable(usage.shared().apply(choice.device().id())))
                .filter(Objects::nonNull)
                .forEach(amounts ->
                        amounts.forEach((name, amount) ->
                                total.computeIfPresent(name, (same, sum) -> sum.plus(amount))));
        return total.entrySet().stream()
                .allMatch(each -> choice.device().hasCapacity(each.getKey(), each.getValue()));
    }

    private static boolean has(List<DeviceChoice> choices, PooledDevice device) {
        for (DeviceChoice choice : choices) {
            if (choice.device() == device) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the pool's remaining counters cover the device's consumption. */
    private boolean isWithinCounters(PooledDevice device) {
        if (device.consumed().isEmpty() || (device.isShareable() && isInUse(device))) {
            return true; // only the first share consumes counters
        }
        var left =
                counters.computeIfAbsent(
                        device.pool(), pool -> pool.remainingCounters(usage::isInUse));
        return device.consumed().entrySet().stream()
                .allMatch(each ->
                        left.getOrDefault(each.getKey(), Quantity.ZERO)
                                        .minus(each.getValue())
                                        .compareTo(consumedByChosen(device.pool(), each.getKey()))
                                >= 0);
    }

    /** Returns how much of a counter the devices chosen so far consume. */
    private Quantity consumedByChosen(ResourcePool pool, String counter) {
        return chosen.stream()
                .flatMap(List::stream)
                .filter(choice ->
                        !choice.requestedDevices().admin() && choice.device().pool() == pool)
                .map(DeviceChoice::device)
                .distinct()
                .filter(device -> !usage.isInUse(device.id()))
                .map(device -> device.consumed().getOrDefault(counter, Quantity.ZERO))
                .reduce(Quantity.ZERO, Quantity::plus);
    }

    private boolean isSelected(
            int claim, ParsedDeviceRequest requestedDevices, PooledDevice device) {
        var responses =
                selected.computeIfAbsent(requestedDevices, unseen -> new IdentityHashMap<>());
        Boolean known = responses.get(device);
        if (known == null) {
            known =
                    selectors.select(
                                    device,
                                    claims.get(claim).classOf(requestedDevices),
                                    requestedDevices,
                                    claims.get(claim).name(),
                                    searchBudget)
                            && requestedDevices.capacity().entrySet().stream()
                                    .allMatch(each ->
                                            device.hasCapacity(each.getKey(), each.getValue()));
            responses.put(device, known);
        }
        return known;
    }

    private static boolean satisfies(
            DeviceConstraint constraint,
            List<DeviceChoice> own,
            ParsedDeviceRequest requestedDevices,
            PooledDevice device) {
        if (!requestedDevices.isAmong(constraint.getRequests())) {
            return true;
        }
        String name = ParsedDeviceRequest.attribute(constraint);
        Object value = device.attribute(name);
        boolean same = constraint.getMatchAttribute() != null;
        return value != null
                && own.stream()
                        .filter(choice ->
                                choice.requestedDevices().isAmong(constraint.getRequests()))
                        .allMatch(choice -> value.equals(choice.device().attribute(name)) == same);
    }
}
