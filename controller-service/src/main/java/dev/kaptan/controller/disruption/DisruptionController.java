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
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;

import java.util.Objects;

/** The loop over PodDisruptionBudgets, woken by the Pods that they select. */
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
        budgets.handle(InformerEventHandler.onAny(budget -> controller.queue().add(ObjectKey.of(budget))));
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
        var budget = budgets.store().get(key);
        if (budget == null) {
            return ReconcileResult.done();
        }
        var selected =
                pods.store().inNamespace(key.requiredNamespace()).stream()
                        .filter(pod -> selects(budget, pod))
                        .toList();
        var result = PdbStatusCalculator.compute(budget, selected, scales, context.clock().instant());
        if (!result.status().equals(budget.getStatus())) {
            context.client()
                    .resource(
                            new PodDisruptionBudgetBuilder(budget)
                                    .withStatus(result.status())
                                    .build())
                    .updateStatus();
            result.remarks().forEach(remark -> record(budget, remark));
        }
        return result.lookAgain() == null ? ReconcileResult.done() : ReconcileResult.again(result.lookAgain());
    }

    private void record(PodDisruptionBudget budget, PdbStatusCalculator.PlannedEvent remark) {
        var about = remark.pod() == null ? budget : remark.pod();
        if (remark.normal()) {
            context.events().normal(about, remark.reason(), remark.message());
        } else {
            context.events().warning(about, remark.reason(), remark.message());
        }
    }

    private static boolean selects(PodDisruptionBudget budget, Pod pod) {
        var spec = budget.getSpec();
        return spec != null && LabelSelectors.matches(spec.getSelector(), pod.getMetadata().getLabels());
    }

    /** Of a Pod's many changes only a few matter to a budget. */
    private final class PodHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            wake(pod);
        }

        @Override
        public void updated(Pod before, Pod after) {
            boolean relabelled =
                    !Objects.equals(
                            before.getMetadata().getLabels(), after.getMetadata().getLabels());
            if (relabelled) {
                wake(before);
            }
            if (relabelled
                    || PodState.ready(before) != PodState.ready(after)
                    || OwnerReferences.terminating(before) != OwnerReferences.terminating(after)) {
                wake(after);
            }
        }

        @Override
        public void deleted(Pod last) {
            wake(last);
        }

        private void wake(Pod pod) {
            for (var budget : budgets.store().inNamespace(pod.getMetadata().getNamespace())) {
                if (selects(budget, pod)) {
                    controller.queue().add(ObjectKey.of(budget));
                }
            }
        }
    }
}
