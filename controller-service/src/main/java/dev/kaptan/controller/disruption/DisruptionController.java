package dev.kaptan.controller.disruption;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;

import java.util.Objects;

/** Reconciles PodDisruptionBudgets when they or the Pods that they select change. */
public final class DisruptionController implements ControlLoop {
    private static final int WORKERS = 2;

    private final ControllerContext context;
    private final Informer<PodDisruptionBudget> budgets;
    private final Informer<Pod> pods;
    private final ScaleFinder scales;
    private final Controller<ObjectKey> controller;

    public DisruptionController(ControllerContext shared) {
        var context = shared.of("disruption-controller", "controllermanager");
        this.context = context;
        controller = context.controllers().controller("disruption", WORKERS, this::reconcile);
        budgets = context.informers().of(PodDisruptionBudget.class);
        pods = context.informers().of(Pod.class);
        scales = new ApiScaleFinder(context);
        budgets.handle(
                InformerEventHandler.onAny(statusCalculator ->
                        controller.queue().add(ObjectKey.of(statusCalculator))));
        pods.handle(new PodHandler());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var statusCalculator = budgets.store().get(key);
        if (statusCalculator == null) {
            return ReconcileResult.done();
        }
        var selected =
                pods.store().inNamespace(key.requiredNamespace()).stream()
                        .filter(pod -> selects(statusCalculator, pod))
                        .toList();
        var result =
                PdbStatusCalculator.compute(
                        statusCalculator, selected, scales, context.clock().instant());
        if (!result.status().equals(statusCalculator.getStatus())) {
            context.client()
                    .resource(
                            new PodDisruptionBudgetBuilder(statusCalculator)
                                    .withStatus(result.status())
                                    .build())
                    .updateStatus();
            result.events().forEach(event -> record(statusCalculator, event));
        }
        return result.requeueAfter() == null
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(result.requeueAfter());
    }

    private void record(PodDisruptionBudget budget, PdbStatusCalculator.PlannedEvent event) {
        var about = event.pod() == null ? budget : event.pod();
        if (event.normal()) {
            context.events().normal(about, event.reason(), event.message());
        } else {
            context.events().warning(about, event.reason(), event.message());
        }
    }

    private static boolean selects(PodDisruptionBudget budget, Pod pod) {
        var spec = budget.getSpec();
        return spec != null
                && LabelSelectors.matches(spec.getSelector(), pod.getMetadata().getLabels());
    }

    /** Enqueues a Pod's PodDisruptionBudgets, ignoring changes that cannot affect them. */
    private final class PodHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            enqueueBudgets(pod);
        }

        @Override
        public void updated(Pod before, Pod after) {
            boolean relabelled =
                    !Objects.equals(
                            before.getMetadata().getLabels(), after.getMetadata().getLabels());
            if (relabelled) {
                enqueueBudgets(before);
            }
            if (relabelled
                    || PodStatusQueries.isReady(before) != PodStatusQueries.isReady(after)
                    || OwnerReferences.isTerminating(before)
                            != OwnerReferences.isTerminating(after)) {
                enqueueBudgets(after);
            }
        }

        @Override
        public void deleted(Pod last) {
            enqueueBudgets(last);
        }

        private void enqueueBudgets(Pod pod) {
            for (var statusCalculator :
                    budgets.store().inNamespace(pod.getMetadata().getNamespace())) {
                if (selects(statusCalculator, pod)) {
                    controller.queue().add(ObjectKey.of(statusCalculator));
                }
            }
        }
    }
}
