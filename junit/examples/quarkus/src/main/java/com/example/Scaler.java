package com.example;

import io.fabric8.kubernetes.client.KubernetesClient;

import jakarta.enterprise.context.ApplicationScoped;

/** Scales Deployments. */
@ApplicationScoped
public class Scaler {

    private final KubernetesClient client;

    Scaler(KubernetesClient client) {
        this.client = client;
    }

    public void scale(String deployment, int replicas) {
        client.apps().deployments().withName(deployment).scale(replicas);
    }
}
