package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceConstraint;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Looks for devices of one Node that satisfy all requests of all claims together, and takes the
 * first solution: of the alternatives of a request the first that works, of devices the first in
 * their order. It goes back where a choice leaves too little for what follows. Pure.
 */
final class DeviceSearch {

    /** Upstream's AllocationResultsMaxSize. */
    private static final int MOST_RESULTS = 32;

    /** With devices chosen before, which take as long as a look at a device. */
    private static final int COMPARISONS = 8;

    /** A device for a request. */
    record DeviceChoice(RequestedDevices wanted, PooledDevice device) {}

    private final List<UnallocatedClaim> claims;
    private final List<PooledDevice> devices;
    private final Predicate<DeviceId> taken;
    private final DeviceSelectors selectors;
    private final DeviceSearchBudget steps;
    private final List<List<DeviceChoice>> chosen = new ArrayList<>();
    private final Map<RequestedDevices, Map<PooledDevice, Boolean>> selected = new IdentityHashMap<>();

    /** What is left of the counters of each pool, before this search. */
    private final Map<ResourcePool, Map<String, Quantity>> counters = new IdentityHashMap<>();

    /**
     * @param devices those that the Node has
     * @param taken whether a claim has the device already
     */
    DeviceSearch(
            List<UnallocatedClaim> claims,
            List<PooledDevice> devices,
            Predicate<DeviceId> taken,
            DeviceSelectors selectors,
            DeviceSearchBudget steps) {
        this.claims = claims;
        this.devices = devices;
        this.taken = taken;
        this.selectors = selectors;
        this.steps = steps;
        claims.forEach(claim -> chosen.add(new ArrayList<>()));
    }

    /**
     * The devices for each claim; empty where there are not enough.
     * @throws DeviceAllocationException if that cannot be told
     */
    List<List<DeviceChoice>> run() {
        return claim(0) ? chosen : List.of();
    }

    private boolean claim(int claim) {
        return claim == claims.size() || request(claim, 0);
    }

    private boolean request(int claim, int request) {
        var requests = claims.get(claim).requests();
        if (request == requests.size()) {
            return claim(claim + 1);
        }
        for (RequestedDevices wanted : requests.get(request)) {
            boolean found =
                    wanted.all()
                            ? every(claim, request, wanted)
                            : some(
                                    claim,
                                    request,
                                    wanted,
                                    wanted.count(),
                                    start(claim, request, wanted));
            if (found) {
                return true;
            }
        }
        return false;
    }

    /**
     * Where requests are alike, each looks behind the devices of the one before it: which of them
     * gets which device makes no difference, and there are too many orders to try.
     */
    private int start(int claim, int request, RequestedDevices wanted) {
        var asked = claims.get(claim);
        if (request == 0
                || asked.requests().get(request).size() > 1
                || asked.requests().get(request - 1).size() > 1) {
            return 0;
        }
        RequestedDevices before = asked.requests().get(request - 1).getFirst();
        boolean alike =
                before.count() > 0
                        && before.isLike(wanted)
                        && asked.constraints().stream()
                                .map(DeviceConstraint::getRequests)
                                .allMatch(each -> before.isAmong(each) == wanted.isAmong(each));
        return alike ? devices.indexOf(chosen.get(claim).getLast().device()) + 1 : 0;
    }

    /**
     * Which of the devices comes first makes no difference within a request, so each set is tried
     * once.
     */
    private boolean some(int claim, int request, RequestedDevices wanted, int missing, int from) {
        if (missing == 0) {
            return request(claim, request + 1);
        }
        var own = chosen.get(claim);
        if (own.size() + missing > MOST_RESULTS) {
            return false;
        }
        for (int i = from; i <= devices.size() - missing; i++) {
            PooledDevice device = devices.get(i);
            if (device.pool().problem() == null && isUsable(claim, wanted, device)) {
                own.add(new DeviceChoice(wanted, device));
                if (some(claim, request, wanted, missing - 1, i + 1)) {
                    return true;
                }
                own.removeLast();
            }
        }
        return false;
    }

    private boolean every(int claim, int request, RequestedDevices wanted) {
        var own = chosen.get(claim);
        int before = own.size();
        boolean complete = true;
        for (PooledDevice device : devices) {
            steps.take(1);
            if (device.pool().problem() != null) {
                throw new DeviceAllocationException(
                        "claim %s, request %s: asks for all devices, but resource pool %s is currently %s"
                                .formatted(
                                        claims.get(claim).name(),
                                        wanted.name(),
                                        device.pool(),
                                        device.pool().problem()));
            }
            if (complete && isSelected(claim, wanted, device)) {
                complete = own.size() < MOST_RESULTS && isUsable(claim, wanted, device);
                own.add(new DeviceChoice(wanted, device));
            }
        }
        if (complete && own.size() > before && request(claim, request + 1)) {
            return true;
        }
        own.subList(before, own.size()).clear();
        return false;
    }

    private boolean isUsable(int claim, RequestedDevices wanted, PooledDevice device) {
        steps.take(1);
        return isFree(claim, wanted, device)
                && isSelected(claim, wanted, device)
                && wanted.toleratesAll(device.taints())
                && suitsTheOthers(claim, wanted, device);
    }

    /** Each rule looks at all devices that are chosen so far. */
    private boolean suitsTheOthers(int claim, RequestedDevices wanted, PooledDevice device) {
        var constraints = claims.get(claim).constraints();
        long rules = constraints.size() + device.consumed().size();
        int choices = chosen.stream().mapToInt(List::size).sum();
        steps.take(rules * (choices + 1) / COMPARISONS);
        return constraints.stream().allMatch(each -> holds(each, chosen.get(claim), wanted, device))
                && (wanted.admin() || isWithinCounters(device));
    }

    /** Administrators look at devices in use, but at each of them once in a claim. */
    private boolean isFree(int claim, RequestedDevices wanted, PooledDevice device) {
        if (wanted.admin()) {
            return !has(chosen.get(claim), device);
        }
        return !taken.test(device.id()) && chosen.stream().noneMatch(own -> has(own, device));
    }

    private static boolean has(List<DeviceChoice> choices, PooledDevice device) {
        for (DeviceChoice choice : choices) {
            if (choice.device() == device) {
                return true;
            }
        }
        return false;
    }

    /** Whether the hardware that the device is a part of has so much left. */
    private boolean isWithinCounters(PooledDevice device) {
        if (device.consumed().isEmpty()) {
            return true;
        }
        var left = counters.computeIfAbsent(device.pool(), pool -> pool.left(taken));
        return device.consumed().entrySet().stream()
                .allMatch(each ->
                        left.getOrDefault(each.getKey(), Quantity.ZERO)
                                        .minus(each.getValue())
                                        .compareTo(chosen(device.pool(), each.getKey()))
                                >= 0);
    }

    /** How much of a counter the devices consume that are chosen so far. */
    private Quantity chosen(ResourcePool pool, String counter) {
        return chosen.stream()
                .flatMap(List::stream)
                .filter(choice -> !choice.wanted().admin() && choice.device().pool() == pool)
                .map(choice -> choice.device().consumed().getOrDefault(counter, Quantity.ZERO))
                .reduce(Quantity.ZERO, Quantity::plus);
    }

    private boolean isSelected(int claim, RequestedDevices wanted, PooledDevice device) {
        var answers = selected.computeIfAbsent(wanted, unseen -> new IdentityHashMap<>());
        Boolean known = answers.get(device);
        if (known == null) {
            known =
                    !device.isBeyondUs()
                            && selectors.select(
                                    device,
                                    claims.get(claim).classOf(wanted),
                                    wanted,
                                    claims.get(claim).name(),
                                    steps)
                            && wanted.capacity().entrySet().stream()
                                    .allMatch(each -> device.holds(each.getKey(), each.getValue()));
            answers.put(device, known);
        }
        return known;
    }

    private static boolean holds(
            DeviceConstraint constraint, List<DeviceChoice> own, RequestedDevices wanted, PooledDevice device) {
        if (!wanted.isAmong(constraint.getRequests())) {
            return true;
        }
        String name = RequestedDevices.attribute(constraint);
        Object value = device.attribute(name);
        boolean same = constraint.getMatchAttribute() != null;
        return value != null
                && own.stream()
                        .filter(choice -> choice.wanted().isAmong(constraint.getRequests()))
                        .allMatch(choice -> value.equals(choice.device().attribute(name)) == same);
    }
}
