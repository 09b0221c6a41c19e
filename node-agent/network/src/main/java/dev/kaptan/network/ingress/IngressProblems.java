package dev.kaptan.network.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;

/** Receives what the owner of an Ingress should see as a warning Event. */
@FunctionalInterface
interface IngressProblems {

    String UNSUPPORTED_ANNOTATION = "UnsupportedAnnotation";
    String BAD_ANNOTATION = "BadAnnotation";
    String BAD_AUTH_SECRET = "BadAuthSecret";
    String BAD_CANARY = "BadCanary";
    String BAD_PATH = "BadPath";

    void report(Ingress ingress, String reason, String message);
}
