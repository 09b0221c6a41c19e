package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quota.ClaimSurroundings;
import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reconciles ResourceQuotas. Admission increases their usage; this controller recalculates it when
 * a quota is created or changed, and when objects use less than before.
 */
public final class ResourceQuotaController implements ControlLoop {
    private static final int WORKERS = 5;

    /** Batches many deletions into one recalculation. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(200);

    /** Upstream's {@code --resource-quota-sync-period}. */
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(5);

    private final ManagerContext context;
    private final QuotaJsonConverter jsonConverter;
    private final ClaimSurroundings surroundings;
    private final QuotaUsageCalculator calculator;
    private final Informer<ResourceQuota> quotas;
    private final Controller<ObjectKey> controller;
    private final Map<ObjectKey, PendingQuotaCharges> charges = new ConcurrentHashMap<>();

    public ResourceQuotaController(ManagerContext shared) {
        var context = shared.of("resourcequota-controller");
        this.context = context;
        jsonConverter = new QuotaJsonConverter(context.client().getKubernetesSerialization());
        surroundings = new InformerClaimSurroundings(context.informers(), jsonConverter);
        controller =
                context.controller("resource_quota", WORKERS, ResourceQuota.class, this::reconcile);
        quotas = context.informers().of(ResourceQuota.class);
        calculator =
                new QuotaUsageCalculator(
                        jsonConverter,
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
        context.informers()
                .of(DeviceClass.class)
                .handle(InformerEventHandler.onAny(changed -> enqueueAll()));
    }

    private void enqueueAll() {
        quotas.store()
                .list()
                .forEach(quota -> controller.queue().addAfter(ObjectKey.of(quota), BATCH_DELAY));
    }

    private <T extends HasMetadata> void measure(
            String group,
            String plural,
            Class<T> type,
            QuotaUsageEventHandler.UpdateFilter<T> change) {
        var informer = context.informers().of(type);
        var evaluator = QuotaEvaluator.of(group, plural, surroundings);
        informer.handle(new QuotaUsageEventHandler<>(evaluator, change, new ObjectListener()));
        calculator.register(evaluator, informer);
    }

    private static boolean changed(Pod before, Pod after) {
        return PodStatusQueries.isFinished(before) != PodStatusQueries.isFinished(after)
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
        var tree = jsonConverter.of(object);
        var desired = QuotaState.fromSpec(tree);
        var counted = calculator.calculate(desired, key.requiredNamespace(), now);
        if (counted == null) {
            return ReconcileResult.requeueAfter(BATCH_DELAY);
        }
        var known = QuotaState.fromStatus(tree);
        var used =
                PendingQuotaCharges.reconcileUsage(
                        counted, known.used(), charges(key).pending(now));
        if (!known.hard().equals(desired.hard()) || !known.used().equals(used)) {
            write(object, desired.hard(), used);
        }
        if (!used.equals(counted)) {
            return ReconcileResult.requeueAfter(PendingQuotaCharges.CHARGE_TIMEOUT);
        }
        return ReconcileResult.requeueAfter(
                counted.names().containsAll(desired.hard().names())
                        ? RESYNC_PERIOD
                        : ObjectCountInformers.DISCOVERY_PERIOD);
    }

    /** Writes the quota's status. Fails with a conflict if the quota changed since it was read. */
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
        charges(ObjectKey.of(quota)).recordOwnWrite(written.getMetadata().getResourceVersion());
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

    private final class ObjectListener implements QuotaUsageEventHandler.UsageListener {

        @Override
        public void onAdded(QuotaEvaluator evaluator, HasMetadata object) {
            var limiting = quotas(object);
            if (limiting.isEmpty()) {
                return;
            }
            var tree = jsonConverter.of(object);
            var now = context.clock().instant();
            var usage = evaluator.usage(tree, now);
            for (var each : limiting) {
                var quotaTree = jsonConverter.of(each);
                var quota = QuotaState.fromStatus(quotaTree);
                if (quota.matches(evaluator, tree)) {
                    charges(ObjectKey.of(each))
                            .recordObject(
                                    object.getMetadata().getResourceVersion(),
                                    now,
                                    usage.filter(quota.hard().names()::contains));
                    // Recalculate later, because the object's charge may already have expired.
                    controller
                            .queue()
                            .addAfter(ObjectKey.of(each), PendingQuotaCharges.CHARGE_TIMEOUT);
                } else if (QuotaState.fromSpec(quotaTree).matches(evaluator, tree)) {
                    // Recalculate: the quota is not enforced yet, so admission did not charge the
                    // object.
                    controller.queue().addAfter(ObjectKey.of(each), BATCH_DELAY);
                }
            }
        }

        @Override
        public void onUsageChanged(HasMetadata object) {
            for (var quota : quotas(object)) {
                controller.queue().addAfter(ObjectKey.of(quota), BATCH_DELAY);
            }
        }

        private List<ResourceQuota> quotas(HasMetadata object) {
            String namespace = object.getMetadata().getNamespace();
            return namespace == null ? List.of() : quotas.store().inNamespace(namespace);
        }
    }

    /**
     * Records the usage that admission adds to a quota, and schedules a recalculation for when the
     * admitted objects should exist.
     */
    private final class QuotaHandler implements InformerEventHandler<ResourceQuota> {

        /**
         * Records a newly seen quota's whole usage as pending, because some of the admitted objects
         * may not be stored yet.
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
                controller
                        .queue()
                        .addAfter(ObjectKey.of(quota), PendingQuotaCharges.CHARGE_TIMEOUT);
            }
        }

        private ResourceAmounts used(ResourceQuota quota) {
            return QuotaState.fromStatus(jsonConverter.of(quota)).used();
        }

        @Override
        public void deleted(ResourceQuota last) {
            controller.queue().add(ObjectKey.of(last));
        }
    }
}
