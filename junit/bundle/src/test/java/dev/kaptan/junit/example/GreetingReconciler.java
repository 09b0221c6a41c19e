package dev.kaptan.junit.example;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;

/**
 * {@link GreetingOperator} implemented with Java Operator SDK, which also watches the ConfigMap.
 */
@Workflow(dependents = @Dependent(type = GreetingReconciler.GreetingConfigMap.class))
@ControllerConfiguration
final class GreetingReconciler implements Reconciler<Greeting> {

    /**
     * The ConfigMap of a Greeting. The SDK disables server-side apply for ConfigMaps and Secrets by
     * default, but this release needs it to compare objects with fabric8 8.
     */
    @KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
    static final class GreetingConfigMap
            extends CRUDKubernetesDependentResource<ConfigMap, Greeting> {

        GreetingConfigMap() {
            super(ConfigMap.class);
        }

        @Override
        protected ConfigMap desired(Greeting greeting, Context<Greeting> context) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(greeting.getMetadata().getName())
                    .withNamespace(greeting.getMetadata().getNamespace())
                    .endMetadata()
                    .addToData("text", text(greeting))
                    .build();
        }
    }

    private static String text(Greeting greeting) {
        return "Hello, " + greeting.getSpec().name() + "!";
    }

    @Override
    public UpdateControl<Greeting> reconcile(Greeting greeting, Context<Greeting> context) {
        var output = new Greeting();
        output.setMetadata(
                new ObjectMetaBuilder()
                        .withName(greeting.getMetadata().getName())
                        .withNamespace(greeting.getMetadata().getNamespace())
                        .build());
        output.setStatus(new Greeting.Status(text(greeting)));
        return UpdateControl.patchStatus(output);
    }
}
