package dev.kaptan.routing.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;

import org.jspecify.annotations.Nullable;

import java.util.Collection;

/** Matches Ingresses to the built-in Ingress controller. */
public final class IngressClasses {

    /** The {@code spec.controller} of the IngressClasses that Kaptan serves. */
    public static final String CONTROLLER = "kaptan.dev/ingress";

    /**
     * The class that most manifests name. Kaptan creates no IngressClass of this name, because that
     * would make the installation of ingress-nginx fail.
     */
    private static final String NGINX = "nginx";

    private IngressClasses() {}

    /**
     * Returns whether Kaptan serves an Ingress: its class names {@link #CONTROLLER}, or it is
     * {@code nginx} and no IngressClass has that name. Without any class of Kaptan's, the
     * controller is off.
     */
    public static boolean isServed(Ingress ingress, Collection<IngressClass> classes) {
        var name = className(ingress);
        return classes.stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst()
                .map(IngressClasses::isOurs)
                .orElseGet(() ->
                        NGINX.equals(name) && classes.stream().anyMatch(IngressClasses::isOurs));
    }

    private static boolean isOurs(IngressClass ingressClass) {
        return CONTROLLER.equals(ingressClass.getSpec().getController());
    }

    /** Returns whether an Ingress was written for ingress-nginx. */
    public static boolean isNginx(Ingress ingress) {
        return NGINX.equals(className(ingress));
    }

    private static @Nullable String className(Ingress ingress) {
        var name = ingress.getSpec().getIngressClassName();
        var annotations = ingress.getMetadata().getAnnotations();
        return name == null && annotations != null
                ? annotations.get("kubernetes.io/ingress.class")
                : name;
    }
}
