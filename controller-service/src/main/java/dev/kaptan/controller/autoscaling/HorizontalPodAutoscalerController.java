package dev.kaptan.controller.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Syncs each HorizontalPodAutoscaler every 15 s. Does no work if there are none. */
public final class HorizontalPodAutoscalerController implements ControlLoop {

    /** Upstream's {@code --horizontal-pod-autoscaler-sync-period}. */
    private static final Duration SYNC_PERIOD = Duration.ofSeconds(15);

    private static final int WORKERS = 5;

    private final ManagerContext context;
    private final DynamicClient client;
    private final ScaleClient scales;
    private final MetricsClient metrics;
    private final Store<HorizontalPodAutoscaler> autoscalers;
    private final Store<Pod> pods;
    private final AutoscalerOverlapDetector overlaps;
    private final Controller<ObjectKey> controller;

    /**
     * The scaling history of each autoscaler, keyed by UID so that a recreated autoscaler starts
     * empty.
     */
    private final Map<String, ScalingHistory> histories = new ConcurrentHashMap<>();

    public HorizontalPodAutoscalerController(ManagerContext shared) {
        this(shared, RestMetricsClient::new);
    }

    HorizontalPodAutoscalerController(
            ManagerContext shared, BiFunction<DynamicClient, RestMapper, MetricsClient> source) {
        var context = shared.of("horizontal-pod-autoscaler");
        this.context = context;
        client = new DynamicClient(context.client());
        var kinds = new RestMapper(new DiscoveryClient(client), context.clock());
        scales = new ScaleClient(client, kinds);
        metrics = source.apply(client, kinds);
        controller =
                context.controller(
                        "horizontal_pod_autoscaler",
                        WORKERS,
                        HorizontalPodAutoscaler.class,
                        this::reconcile);
        pods = context.informers().of(Pod.class).store();
        autoscalers = context.informers().of(HorizontalPodAutoscaler.class).store();
        overlaps = new AutoscalerOverlapDetector(autoscalers);
        context.informers().of(HorizontalPodAutoscaler.class).handle(new SpecChangeHandler());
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
        var autoscaler = autoscalers.get(key);
        if (autoscaler == null) {
            return ReconcileResult.done();
        }
        var namespace = key.requiredNamespace();
        Scale scale;
        try {
            scale = scales.get(namespace, autoscaler.getSpec().getScaleTargetRef());
        } catch (RuntimeException failure) {
            overlaps.remove(autoscaler);
            return reportUnscalable(
                    autoscaler,
                    new ScalingDecision.Condition(
                            "AbleToScale",
                            false,
                            "FailedGetScale",
                            "the HPA controller was unable to get the target's current scale: "
                                    + FailureMessage.of(failure)),
                    new ScalingDecision.WarningEvent("FailedGetScale", FailureMessage.of(failure)));
        }
        var text = scale.getStatus() == null ? null : scale.getStatus().getSelector();
        if (text == null || text.isEmpty()) {
            return reportInvalidSelector(
                    autoscaler,
                    scale,
                    "the HPA target's scale is missing a selector",
                    new ScalingDecision.WarningEvent("SelectorRequired", "selector is required"));
        }
        LabelSelector selector;
        try {
            selector = LabelSelector.parse(text);
        } catch (IllegalArgumentException malformed) {
            var why =
                    "couldn't convert selector into a corresponding internal selector object: "
                            + malformed.getMessage();
            return reportInvalidSelector(
                    autoscaler,
                    scale,
                    why,
                    new ScalingDecision.WarningEvent("InvalidSelector", why));
        }
        overlaps.put(autoscaler, selector);
        var selected =
                pods.inNamespace(namespace).stream()
                        .filter(pod -> selector.matches(pod.getMetadata().getLabels()))
                        .toList();
        return reconcileUnlessAmbiguous(autoscaler, scale, target(scale, text, selected));
    }

    private ReconcileResult reportInvalidSelector(
            HorizontalPodAutoscaler autoscaler,
            Scale scale,
            String why,
            ScalingDecision.WarningEvent warning)
            throws InterruptedException {
        overlaps.remove(autoscaler);
        return reportInactive(
                autoscaler,
                scale,
                new ScalingDecision.Condition("ScalingActive", false, "InvalidSelector", why),
                warning);
    }

    /**
     * Scales the target, unless another autoscaler has the same target or selects the same Pods. As
     * upstream, minReplicas and maxReplicas are enforced even if Pods are shared.
     */
    private ReconcileResult reconcileUnlessAmbiguous(
            HorizontalPodAutoscaler autoscaler, Scale scale, ScaleTarget target)
            throws InterruptedException {
        var names = overlaps.sharingTarget(autoscaler);
        if (names.size() < 2
                && AutoscalerPlanner.isWithinLimits(autoscaler.getSpec(), target.replicas())) {
            names = overlaps.sharingPods(autoscaler, target.pods());
        }
        if (names.size() < 2) {
            return reconcileAutoscaler(autoscaler, scale, target);
        }
        var why =
                ReleaseMessages.of(
                        context.release().get(),
                        "pods by selector %s are controlled by more than one HPA (e.g. [%s])"
                                .formatted(target.selector(), String.join(" ", names)));
        return reportInactive(
                autoscaler,
                scale,
                new ScalingDecision.Condition("ScalingActive", false, "AmbiguousSelector", why),
                new ScalingDecision.WarningEvent("AmbiguousSelector", why));
    }

    /** Reports that the scale was read, but that no replica count can be computed for its Pods. */
    private ReconcileResult reportInactive(
            HorizontalPodAutoscaler autoscaler,
            Scale scale,
            ScalingDecision.Condition condition,
            ScalingDecision.WarningEvent warning)
            throws InterruptedException {
        context.events().warning(autoscaler, warning.reason(), warning.message());
        context.events().warning(autoscaler, "FailedComputeMetricsReplicas", warning.message());
        var status =
                AutoscalerStatusCalculator.with(
                        autoscaler,
                        List.of(AutoscalerPlanner.SCALE_READ, condition),
                        context.clock().instant());
        status.setCurrentReplicas(Objects.requireNonNullElse(scale.getSpec().getReplicas(), 0));
        status.setCurrentMetrics(List.of());
        status.setObservedGeneration(autoscaler.getMetadata().getGeneration());
        write(autoscaler, status);
        return ReconcileResult.requeueAfter(SYNC_PERIOD);
    }

    private ReconcileResult reportUnscalable(
            HorizontalPodAutoscaler autoscaler,
            ScalingDecision.Condition condition,
            ScalingDecision.WarningEvent warning)
            throws InterruptedException {
        context.events().warning(autoscaler, warning.reason(), warning.message());
        write(
                autoscaler,
                AutoscalerStatusCalculator.with(
                        autoscaler, List.of(condition), context.clock().instant()));
        return ReconcileResult.requeueAfter(SYNC_PERIOD);
    }

    private ReconcileResult reconcileAutoscaler(
            HorizontalPodAutoscaler autoscaler, Scale scale, ScaleTarget target)
            throws InterruptedException {
        var uid = autoscaler.getMetadata().getUid();
        var now = context.clock().instant();
        var decision =
                AutoscalerPlanner.plan(
                        autoscaler.getSpec(),
                        autoscaler.getMetadata().getNamespace(),
                        target,
                        metrics,
                        histories.get(uid),
                        AutoscalerStatusCalculator.isScaledToZero(autoscaler),
                        new WallAndMonotonicTime(
                                now, context.controllers().monotonicClock().instant()));
        decision.failures()
                .forEach(each ->
                        context.events().warning(autoscaler, each.reason(), each.message()));
        if (decision.reason() != null) {
            rescale(autoscaler, scale, decision);
        }
        histories.put(uid, decision.history());
        var status = AutoscalerStatusCalculator.after(autoscaler, target.replicas(), decision, now);
        write(autoscaler, status);
        return ReconcileResult.requeueAfter(SYNC_PERIOD);
    }

    private static ScaleTarget target(Scale scale, String selector, List<Pod> selected) {
        var replicas = scale.getSpec().getReplicas();
        var present = scale.getStatus().getReplicas();
        return new ScaleTarget(
                replicas == null ? 0 : replicas, present == null ? 0 : present, selector, selected);
    }

    /** Updates the target's scale. On failure, reports the error in the status and rethrows it. */
    private void rescale(HorizontalPodAutoscaler autoscaler, Scale scale, ScalingDecision decision)
            throws InterruptedException {
        scale.getSpec().setReplicas(decision.replicas());
        var text = "New size: %d; reason: %s".formatted(decision.replicas(), decision.reason());
        try {
            scales.put(
                    autoscaler.getMetadata().getNamespace(),
                    autoscaler.getSpec().getScaleTargetRef(),
                    scale);
        } catch (RuntimeException failure) {
            var why = FailureMessage.of(failure);
            reportUnscalable(
                    autoscaler,
                    new ScalingDecision.Condition(
                            "AbleToScale",
                            false,
                            "FailedUpdateScale",
                            "the HPA controller was unable to update the target scale: " + why),
                    new ScalingDecision.WarningEvent("FailedRescale", text + "; error: " + why));
            throw failure;
        }
        context.events().normal(autoscaler, "SuccessfulRescale", text);
    }

    private void write(HorizontalPodAutoscaler autoscaler, HorizontalPodAutoscalerStatus computed)
            throws InterruptedException {
        var status = AutoscalerStatusCalculator.of(context.release().get(), computed);
        if (!status.equals(autoscaler.getStatus())) {
            var meta = autoscaler.getMetadata();
            var patch = (ObjectNode) Json.parse(client.json(Map.of("status", status)));
            if (status.getCurrentMetrics().isEmpty()) {
                Json.ensureObject(patch, "status").putNull("currentMetrics");
            }
            client.update(
                    "/apis/autoscaling/v2/namespaces/%s/horizontalpodautoscalers/%s"
                            .formatted(meta.getNamespace(), meta.getName()),
                    "/status",
                    patch.toString());
        }
    }

    /**
     * Enqueues an autoscaler when its spec changes, but not on this controller's own status
     * updates.
     */
    private final class SpecChangeHandler implements InformerEventHandler<HorizontalPodAutoscaler> {
        @Override
        public void added(HorizontalPodAutoscaler autoscaler) {
            controller.queue().add(ObjectKey.of(autoscaler));
        }

        @Override
        public void updated(HorizontalPodAutoscaler before, HorizontalPodAutoscaler after) {
            if (!before.getSpec().equals(after.getSpec())) {
                added(after);
            }
        }

        @Override
        public void deleted(HorizontalPodAutoscaler last) {
            histories.remove(last.getMetadata().getUid());
            overlaps.remove(last);
        }
    }
}
