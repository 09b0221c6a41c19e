package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The loop over ResourceQuotas. The API server raises their usage itself; this one counts it when a
 * quota is new or changed and when objects use less than before.
 */
public final class ResourceQuotaController implements ControlLoop {
    private static final int WORKERS = 5;

    /** So many deletions cost one count. */
    private static final Duration GATHER = Duration.ofMillis(200);

    /** Upstream's {@code --resource-quota-sync-period}. */
    private static final Duration RESYNC = Duration.ofMinutes(5);

    private final ControllerContext context;
    private final QuotaJsonConverter trees;
    private final UsageCalculator census;
    private final Informer<ResourceQuota> quotas;
    private final Controller<ObjectKey> controller;
    private final Map<ObjectKey, PendingQuotaCharges> charges = new ConcurrentHashMap<>();

    public ResourceQuotaController(ControllerContext shared) {
        var context = shared.of("resourcequota-controller");
        this.context = context;
        trees = new QuotaJsonConverter(context.client().getKubernetesSerialization());
        controller = context.controllers().controller("resource_quota", WORKERS, this::reconcile);
        quotas = context.informers().of(ResourceQuota.class);
        census =
                new UsageCalculator(
                        trees,
                        new ObjectCountInformers(
                                new DiscoveryClient(new DynamicClient(context.client())),
                                context.informers(),
                                context.clock(),
                                new ObjectListener()));
        measure("", "pods", Pod.class, ResourceQuotaController::changed);
        measure(
                "",
                "services",
                Service.class,
                (before, after) -> !Objects.equals(before.getSpec(), after.getSpec()));
        measure(
                "",
                "persistentvolumeclaims",
                PersistentVolumeClaim.class,
                (before, after) ->
                        !Objects.equals(before.getSpec(), after.getSpec())
                                || !Objects.equals(before.getStatus(), after.getStatus()));
        measure("resource.k8s.io", "resourceclaims", ResourceClaim.class, (before, after) -> false);
        quotas.handle(new QuotaHandler());
    }

    private <T extends HasMetadata> void measure(
            String group, String plural, Class<T> type, QuotaUsageHandler.UpdateFilter<T> change) {
        var informer = context.informers().of(type);
        var evaluator = QuotaEvaluator.of(group, plural);
        informer.handle(new QuotaUsageHandler<>(evaluator, change, new ObjectListener()));
        census.measure(evaluator, informer);
    }

    private static boolean changed(Pod before, Pod after) {
        return PodState.finished(before) != PodState.finished(after)
                || !Objects.equals(
                        before.getSpec().getActiveDeadlineSeconds(),
                        after.getSpec().getActiveDeadlineSeconds())
                || !Objects.equals(
                        before.getMetadata().getGeneration(), after.getMetadata().getGeneration());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) throws InterruptedException {
        var object = quotas.store().get(key);
        if (object == null) {
            charges.remove(key);
            return ReconcileResult.done();
        }
        var now = context.clock().instant();
        var tree = trees.of(object);
        var wanted = QuotaState.wanted(tree);
        var counted = census.count(wanted, key.requiredNamespace(), now);
        if (counted == null) {
            return ReconcileResult.again(GATHER);
        }
        var known = QuotaState.enforced(tree);
        var used = PendingQuotaCharges.settle(counted, known.used(), charges(key).unsettled(now));
        if (!known.hard().equals(wanted.hard()) || !known.used().equals(used)) {
            write(object, wanted.hard(), used);
        }
        if (!used.equals(counted)) {
            return ReconcileResult.again(PendingQuotaCharges.SETTLED_AFTER);
        }
        return ReconcileResult.again(
                counted.names().containsAll(wanted.hard().names())
                        ? RESYNC
                        : ObjectCountInformers.DISCOVERY_EVERY);
    }

    /** Refused where the API server has charged the quota since: the new state is another event. */
    private void write(ResourceQuota quota, ResourceAmounts hard, ResourceAmounts used) {
        var written =
                context.client()
                        .resource(
                                new ResourceQuotaBuilder(quota)
                                        .withNewStatus()
                                        .withHard(quantities(hard))
                                        .withUsed(quantities(used))
                                        .endStatus()
                                        .build())
                        .updateStatus();
        charges(ObjectKey.of(quota)).wrote(written.getMetadata().getResourceVersion());
    }

    private static Map<String, Quantity> quantities(ResourceAmounts amounts) {
        var quantities = new TreeMap<String, Quantity>();
        amounts.values()
                .forEach((name, amount) -> quantities.put(name, new Quantity(amount.toString())));
        return quantities;
    }

    private PendingQuotaCharges charges(ObjectKey key) {
        return charges.computeIfAbsent(key, absent -> new PendingQuotaCharges());
    }

    private final class ObjectListener implements QuotaUsageHandler.UsageListener {

        @Override
        public void arrived(QuotaEvaluator evaluator, HasMetadata object) {
            var limiting = quotas(object);
            if (limiting.isEmpty()) {
                return;
            }
            var tree = trees.of(object);
            var now = context.clock().instant();
            var usage = evaluator.usage(tree, now);
            for (var each : limiting) {
                var quotaTree = trees.of(each);
                var quota = QuotaState.enforced(quotaTree);
                if (quota.counts(evaluator, tree)) {
                    charges(ObjectKey.of(each))
                            .arrived(
                                    object.getMetadata().getResourceVersion(),
                                    now,
                                    usage.only(quota.hard().names()::contains));
                    // Its charge may have been taken for lost, if it comes late.
                    controller.queue().addAfter(ObjectKey.of(each), PendingQuotaCharges.SETTLED_AFTER);
                } else if (QuotaState.wanted(quotaTree).counts(evaluator, tree)) {
                    // Nobody has charged it, and the first count may miss it.
                    controller.queue().addAfter(ObjectKey.of(each), GATHER);
                }
            }
        }

        @Override
        public void changed(HasMetadata object) {
            for (var quota : quotas(object)) {
                controller.queue().addAfter(ObjectKey.of(quota), GATHER);
            }
        }

        private List<ResourceQuota> quotas(HasMetadata object) {
            String namespace = object.getMetadata().getNamespace();
            return namespace == null ? List.of() : quotas.store().inNamespace(namespace);
        }
    }

    /** Notes what the API server charges, and has it counted once the objects must be there. */
    private final class QuotaHandler implements InformerEventHandler<ResourceQuota> {

        /**
         * What was charged before this process looked may be for objects that are still to come.
         */
        @Override
        public void added(ResourceQuota quota) {
            charged(quota, used(quota));
            controller.queue().add(ObjectKey.of(quota));
        }

        @Override
        public void updated(ResourceQuota before, ResourceQuota after) {
            charged(after, used(after).minus(used(before)).withoutZeros());
            if (!Objects.equals(before.getSpec(), after.getSpec())) {
                controller.queue().add(ObjectKey.of(after));
            }
        }

        private void charged(ResourceQuota quota, ResourceAmounts amounts) {
            if (!amounts.isEmpty()) {
                charges(ObjectKey.of(quota))
                        .charged(
                                quota.getMetadata().getResourceVersion(),
                                context.clock().instant(),
                                amounts);
                controller.queue().addAfter(ObjectKey.of(quota), PendingQuotaCharges.SETTLED_AFTER);
            }
        }

        private ResourceAmounts used(ResourceQuota quota) {
            return QuotaState.enforced(trees.of(quota)).used();
        }

        @Override
        public void deleted(ResourceQuota last) {
            controller.queue().add(ObjectKey.of(last));
        }
    }
}
