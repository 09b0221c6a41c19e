package dev.kaptan.controller.devicetaint;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.DeviceTaints;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Relates ResourceClaims, their Pods and the taints of their devices, from informer caches. */
final class TaintedDeviceLister {

    private static final String POOL = "pool";

    private final Store<Pod> pods;
    private final Store<ResourceClaim> claims;
    private final Store<ResourceSlice> slices;
    private final Store<DeviceTaintRule> rules;

    TaintedDeviceLister(SharedInformers informers) {
        pods = informers.of(Pod.class).store();
        claims =
                informers
                        .of(ResourceClaim.class)
                        .index(
                                new CacheIndex<>(
                                        POOL,
                                        claim ->
                                                devices(claim).stream()
                                                        .map(TaintedDeviceLister::pool)
                                                        .distinct()
                                                        .toList()))
                        .store();
        slices =
                informers
                        .of(ResourceSlice.class)
                        .index(new CacheIndex<>(POOL, slice -> List.of(pool(slice))))
                        .store();
        rules = informers.ofOptional(DeviceTaintRule.class).store();
    }

    private static String pool(ResourceSlice slice) {
        return slice.getSpec().getDriver() + "/" + slice.getSpec().getPool().getName();
    }

    private static String pool(DeviceRequestAllocationResult device) {
        return device.getDriver() + "/" + device.getPool();
    }

    private static List<DeviceRequestAllocationResult> devices(ResourceClaim claim) {
        var allocation = claim.getStatus() == null ? null : claim.getStatus().getAllocation();
        return allocation == null || allocation.getDevices() == null
                ? List.of()
                : allocation.getDevices().getResults();
    }

    private static boolean selects(DeviceTaintRule rule, DeviceRequestAllocationResult device) {
        return DeviceTaints.selects(rule, device.getDriver(), device.getPool(), device.getDevice());
    }

    List<ResourceClaim> claimsOf(ResourceSlice slice) {
        return claims.byIndex(POOL, pool(slice));
    }

    List<ResourceClaim> claimsOf(DeviceTaintRule rule) {
        return claims.list().stream()
                .filter(claim -> devices(claim).stream().anyMatch(device -> selects(rule, device)))
                .toList();
    }

    List<DeviceTaintRule> rulesOf(ResourceClaim claim) {
        return rules.list().stream()
                .filter(rule -> devices(claim).stream().anyMatch(device -> selects(rule, device)))
                .toList();
    }

    /** Returns the Pods that run, or are about to run, with the claim's devices. */
    List<Pod> podsOf(ResourceClaim claim) {
        var users = new ArrayList<Pod>();
        for (var user : ClaimReservations.of(claim)) {
            Pod pod = pods.get(claim.getMetadata().getNamespace(), user.getName());
            if (pod != null
                    && pod.getMetadata().getUid().equals(user.getUid())
                    && pod.getSpec().getNodeName() != null
                    && PodStatusQueries.isActive(pod)) {
                users.add(pod);
            }
        }
        return users;
    }

    /** Returns when the claim's Pods must be evicted, or null if they may stay. */
    @Nullable Instant dueAt(ResourceClaim claim) {
        return devices(claim).stream()
                .flatMap(device ->
                        taints(device)
                                .flatMap(taint ->
                                        Stream.ofNullable(
                                                DeviceTaintDeadline.dueAt(
                                                        taint, device.getTolerations()))))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /**
     * Returns whether a rule evicts the claim's Pods at some time, or would with the effect
     * NoExecute.
     */
    static boolean wouldEvict(DeviceTaintRule rule, ResourceClaim claim) {
        var taint =
                rule.getSpec().getTaint().edit().withEffect(DeviceTaintDeadline.NO_EXECUTE).build();
        return devices(claim).stream()
                .anyMatch(device ->
                        selects(rule, device)
                                && DeviceTaintDeadline.dueAt(taint, device.getTolerations())
                                        != null);
    }

    private Stream<DeviceTaint> taints(DeviceRequestAllocationResult device) {
        var pool = slices.byIndex(POOL, pool(device));
        long newest = pool.stream().mapToLong(TaintedDeviceLister::generation).max().orElse(0);
        var published =
                pool.stream()
                        .filter(slice -> generation(slice) == newest)
                        .flatMap(slice -> slice.getSpec().getDevices().stream())
                        .filter(each -> each.getName().equals(device.getDevice()))
                        .flatMap(each -> each.getTaints().stream());
        return Stream.concat(
                published,
                rules.list().stream()
                        .filter(rule -> selects(rule, device))
                        .map(rule -> rule.getSpec().getTaint()));
    }

    private static long generation(ResourceSlice slice) {
        return Objects.requireNonNullElse(slice.getSpec().getPool().getGeneration(), 0L);
    }
}
