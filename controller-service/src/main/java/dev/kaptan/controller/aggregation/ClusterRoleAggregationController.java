package dev.kaptan.controller.aggregation;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.util.Map;

/**
 * Reconciles aggregated ClusterRoles. A change to any ClusterRole enqueues every aggregated one.
 */
public final class ClusterRoleAggregationController implements ControlLoop {
    private static final String NAME = "clusterrole-aggregation-controller";
    private static final PatchContext APPLY =
            new PatchContext.Builder()
                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                    .withFieldManager(NAME)
                    .withForce(true)
                    .build();

    private final ManagerContext context;
    private final Informer<ClusterRole> roles;
    private final Controller<String> controller;

    public ClusterRoleAggregationController(ManagerContext shared) {
        var context = shared.of(NAME);
        this.context = context;
        controller =
                context.clusterScopedController(
                        "cluster_role_aggregation", 1, ClusterRole.class, this::sync);
        roles = context.informers().of(ClusterRole.class);
        roles.handle(InformerEventHandler.onAny(changed -> enqueueAll()));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void enqueueAll() {
        roles.store().list().stream()
                .filter(role -> role.getAggregationRule() != null)
                .forEach(role -> controller.queue().add(role.getMetadata().getName()));
    }

    private ReconcileResult sync(String name) {
        var role = roles.store().get(null, name);
        var rules = role == null ? null : AggregatedRulesCalculator.of(role, roles.store().list());
        if (role != null && rules != null) {
            var patch =
                    ModelSerialization.SHARED.asJson(
                            Map.of(
                                    "apiVersion",
                                    role.getApiVersion(),
                                    "kind",
                                    role.getKind(),
                                    "metadata",
                                    Map.of("name", name, "uid", role.getMetadata().getUid()),
                                    "rules",
                                    rules));
            context.client().resource(role).patch(APPLY, patch);
        }
        return ReconcileResult.done();
    }
}
