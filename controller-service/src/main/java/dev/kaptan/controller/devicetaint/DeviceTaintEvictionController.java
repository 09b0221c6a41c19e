package dev.kaptan.controller.devicetaint;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Evicts the Pods whose devices have a NoExecute taint that their claim does not tolerate, and
 * reports the progress in DeviceTaintRules (KEP-5055).
 */
public final class DeviceTaintEvictionController implements ControlLoop {

    private static final int WORKERS = 4;

    private final ManagerContext context;
    private final TaintedDeviceLister lister;
    private final Store<ResourceClaim> claims;
    private final Store<DeviceTaintRule> rules;
    private final Controller<ObjectKey> claimLoop;
    private final Controller<ObjectKey> ruleLoop;

    /** The UIDs of the Pods that each rule has evicted, by the rule's UID. */
    private final Map<String, Set<String>> evicted = new ConcurrentHashMap<>();

    public DeviceTaintEvictionController(ManagerContext shared) {
        context = shared.of("device-taint-eviction-controller");
        claimLoop =
                context.controller(
                        "device_taint_eviction", WORKERS, ResourceClaim.class, this::syncClaim);
        var informers = context.informers();
        lister = new TaintedDeviceLister(informers);
        claims = informers.of(ResourceClaim.class).store();
        rules = informers.ofOptional(DeviceTaintRule.class).store();
        ruleLoop = context.controller("device_taint_rule", 1, rules::get, this::syncRule);
        informers.of(ResourceClaim.class).handle(InformerEventHandler.onAny(this::claimChanged));
        informers
                .of(ResourceSlice.class)
                .handle(InformerEventHandler.onAny(slice -> enqueue(lister.claimsOf(slice))));
        informers.of(Pod.class).handle(InformerEventHandler.onAny(this::podChanged));
        informers
                .ofOptional(DeviceTaintRule.class)
                .handle(InformerEventHandler.onAny(this::ruleChanged))
                .handle(
                        InformerEventHandler.onDeleted(
                                rule -> evicted.remove(rule.getMetadata().getUid())));
    }

    @Override
    public void start() {
        claimLoop.start();
        ruleLoop.start();
    }

    @Override
    public void close() {
        claimLoop.close();
        ruleLoop.close();
    }

    private void enqueue(List<ResourceClaim> affected) {
        affected.forEach(claim -> claimLoop.queue().add(ObjectKey.of(claim)));
    }

    private void enqueueRules() {
        rules.list().forEach(rule -> ruleLoop.queue().add(ObjectKey.of(rule)));
    }

    private void claimChanged(ResourceClaim claim) {
        claimLoop.queue().add(ObjectKey.of(claim));
        enqueueRules();
    }

    private void ruleChanged(DeviceTaintRule rule) {
        enqueue(lister.claimsOf(rule));
        ruleLoop.queue().add(ObjectKey.of(rule));
    }

    private void podChanged(Pod pod) {
        var names =
                Stream.concat(
                                PodResourceClaimEntry.of(pod).stream()
                                        .flatMap(entry -> Stream.ofNullable(entry.claim())),
                                Stream.ofNullable(PodResourceClaimEntry.extendedResourceClaim(pod)))
                        .toList();
        if (!names.isEmpty()) {
            names.forEach(name ->
                    claimLoop.queue().add(new ObjectKey(pod.getMetadata().getNamespace(), name)));
            enqueueRules();
        }
    }

    private ReconcileResult syncClaim(ObjectKey key) {
        var claim = claims.get(key);
        Instant due = claim == null ? null : lister.dueAt(claim);
        if (claim == null || due == null) {
            return ReconcileResult.done();
        }
        Instant now = context.clock().instant();
        if (due.isAfter(now)) {
            return ReconcileResult.requeueAfter(Duration.between(now, due));
        }
        lister.podsOf(claim).forEach(pod -> evict(pod, claim));
        return ReconcileResult.done();
    }

    private void evict(Pod pod, ResourceClaim claim) {
        context.events().normal(pod, "DeviceTaintManagerEviction", "Marking for deletion");
        DisruptionTargetCondition.mark(
                context.client(),
                pod,
                "DeletionByDeviceTaintManager",
                "Device Taint manager: deleting due to NoExecute taint",
                ApiTimestamps.seconds(context.clock().instant()));
        for (DeviceTaintRule rule : lister.rulesOf(claim)) {
            if (DeviceTaintDeadline.NO_EXECUTE.equals(rule.getSpec().getTaint().getEffect())
                    && TaintedDeviceLister.wouldEvict(rule, claim)) {
                evicted.computeIfAbsent(
                                rule.getMetadata().getUid(), first -> ConcurrentHashMap.newKeySet())
                        .add(pod.getMetadata().getUid());
            }
        }
        context.client().resource(pod).delete();
    }

    private ReconcileResult syncRule(ObjectKey key) {
        var rule = rules.get(key);
        if (rule != null) {
            long pending =
                    lister.claimsOf(rule).stream()
                            .filter(claim -> TaintedDeviceLister.wouldEvict(rule, claim))
                            .flatMap(claim -> lister.podsOf(claim).stream())
                            .map(ObjectKey::of)
                            .distinct()
                            .count();
            int done = evicted.getOrDefault(rule.getMetadata().getUid(), Set.of()).size();
            var updated =
                    new EvictionProgress(pending, done).applyTo(rule, context.clock().instant());
            if (updated != null) {
                context.client().resource(updated).updateStatus();
            }
        }
        return ReconcileResult.done();
    }
}
