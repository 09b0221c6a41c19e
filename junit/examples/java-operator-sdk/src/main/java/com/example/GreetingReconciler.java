package com.example;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;

/** Writes a ConfigMap for each Greeting, and records its text in the status. */
public class GreetingReconciler implements Reconciler<Greeting> {

    @Override
    public UpdateControl<Greeting> reconcile(Greeting greeting, Context<Greeting> context) {
        var metadata =
                new ObjectMetaBuilder()
                        .withNamespace(greeting.getMetadata().getNamespace())
                        .withName(greeting.getMetadata().getName());
        var text = "Hello, " + greeting.getSpec().name() + "!";
        var map =
                new ConfigMapBuilder()
                        .withMetadata(metadata.build())
                        .addToData("text", text)
                        .build();
        map.addOwnerReference(greeting);
        context.getClient().resource(map).serverSideApply();

        var patch = new Greeting();
        patch.setMetadata(metadata.build());
        patch.setStatus(new Greeting.Status(text));
        return UpdateControl.patchStatus(patch);
    }
}
