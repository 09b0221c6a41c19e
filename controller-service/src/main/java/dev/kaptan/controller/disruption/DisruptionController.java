package dev.kaptan.controller.disruption;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;

import java.util.Objects;

/** Reconciles PodDisruptionBudgets when they or the Pods that they select change. */
public final class DisruptionController implements ControlLoop {
    private static final int WORKERS = 2;

    private final ManagerContext context;
    private final Informer<PodDisruptionBudget> budgets;
    private final Informer<Pod> pods;
    private final ScaleFinder scales;
    private final Controller<ObjectKey> controller;

    public DisruptionController(ManagerContext shared) {
        var context = shared.of("disruption-controller", "controllermanager");
        this.context = context;
        controller =
                context.controller(
                        "disruption", WORKERS, PodDisruptionBudget.class, this::reconcile);
        budgets = context.informers().of(PodDisruptionBudget.class);
        pods = context.informers().of(Pod.class);
        scales = new ApiScaleFinder(context);
        budgets.handle(
                InformerEventHandler.onAny(budget -> controller.queue().add(ObjectKey.of(budget))));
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
        var result =
                PdbStatusCalculator.compute(budget, selected, scales, context.clock().instant());
        if (!result.status().equals(budget.getStatus())) {
            context.client()
                    .resource(
                            new PodDisruptionBudgetBuilder(budget)
                                    .withStatus(result.status())
                                    .build())
                    .updateStatus();
            result.events().forEach(event -> record(budget, event));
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
            var selecting =
                    budgets.store().inNamespace(pod.getMetadata().getNamespace()).stream()
                            .filter(budget -> selects(budget, pod))
                            .map(ObjectKey::of)
                            .toList();
            selecting.forEach(controller.queue()::add);
            if (selecting.size() > 1) {
                // Upstream updates only the budget that it names; its message is kept for those who
                // search for it.
                context.events()
                        .warning(
                                pod,
                                "MultiplePodDisruptionBudgets",
                                "Pod \"%s\"/\"%s\" matches multiple PodDisruptionBudgets.  Chose \"%s\" arbitrarily."
                                        .formatted(
                                                pod.getMetadata().getNamespace(),
                                                pod.getMetadata().getName(),
                                                selecting.getFirst().name()));
            }
        }
    }
}
