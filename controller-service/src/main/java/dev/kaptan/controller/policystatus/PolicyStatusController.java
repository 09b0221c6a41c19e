package dev.kaptan.controller.policystatus;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ExpressionWarning;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;

/**
 * Type-checks each generation of a ValidatingAdmissionPolicy once, and reports the warnings in its
 * status.
 */
public final class PolicyStatusController implements ControlLoop {

    private static final PatchContext APPLY =
            new PatchContext.Builder()
                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                    .withFieldManager("validatingadmissionpolicy-status")
                    .withForce(true)
                    .build();

    private final ManagerContext context;
    private final Informer<ValidatingAdmissionPolicy> policies;
    private final Controller<String> controller;

    public PolicyStatusController(ManagerContext shared) {
        context = shared.of("validatingadmissionpolicy-status-controller");
        controller =
                context.clusterScopedController(
                        "validatingadmissionpolicy_status",
                        1,
                        ValidatingAdmissionPolicy.class,
                        this::sync);
        policies = context.informers().of(ValidatingAdmissionPolicy.class);
        policies.handle(
                InformerEventHandler.onAny(
                        policy -> controller.queue().add(policy.getMetadata().getName())));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult sync(String name) throws InterruptedException {
        var policy = policies.store().get(null, name);
        if (policy != null && !isObserved(policy)) {
            var checker =
                    new PolicyTypeChecker(
                            policy.getSpec(),
                            new PublishedSchemas(new DynamicClient(context.client())));
            context.client()
                    .resource(policy)
                    .subresource("status")
                    .patch(APPLY, status(policy, checker.warnings()).toString());
        }
        return ReconcileResult.done();
    }

    private static boolean isObserved(ValidatingAdmissionPolicy policy) {
        return policy.getStatus() != null
                && Objects.equals(
                        policy.getStatus().getObservedGeneration(),
                        policy.getMetadata().getGeneration());
    }

    private static ObjectNode status(
            ValidatingAdmissionPolicy policy, List<ExpressionWarning> warnings) {
        var metadata = policy.getMetadata();
        ObjectNode applied =
                Json.object()
                        .put("apiVersion", policy.getApiVersion())
                        .put("kind", policy.getKind());
        applied.putObject("metadata")
                .put("name", metadata.getName())
                .put("resourceVersion", metadata.getResourceVersion());
        ObjectNode typeChecking =
                applied.putObject("status")
                        .put("observedGeneration", metadata.getGeneration())
                        .putObject("typeChecking");
        for (var warning : warnings) {
            typeChecking
                    .withArrayProperty("expressionWarnings")
                    .addObject()
                    .put("fieldRef", warning.getFieldRef())
                    .put("warning", warning.getWarning());
        }
        return applied;
    }
}
