package dev.kaptan.network.ingress;

import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceBackendPort;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks that an Ingress backend refers to a usable Service port. It does not check for ready Pods.
 */
final class IngressBackendValidator {

    /**
     * The IngressClass annotation that allows ExternalName backends. They are off by default,
     * because they let a namespace expose whatever this host can reach.
     */
    private static final String EXTERNAL_NAMES = "kaptan.dev/external-name-backends";

    private IngressBackendValidator() {}

    /** Returns whether one of Kaptan's classes allows ExternalName backends for all Ingresses. */
    static boolean allowExternalNames(Collection<IngressClass> classes) {
        return classes.stream()
                .filter(each -> IngressClasses.CONTROLLER.equals(each.getSpec().getController()))
                .map(each -> each.getMetadata().getAnnotations())
                .anyMatch(annotations ->
                        annotations != null && "true".equals(annotations.get(EXTERNAL_NAMES)));
    }

    /** Returns all backends of an Ingress. */
    static List<IngressBackend> backends(Ingress ingress) {
        var spec = ingress.getSpec();
        return Stream.concat(
                        Stream.ofNullable(spec.getDefaultBackend()),
                        spec.getRules().stream()
                                .filter(rule -> rule.getHttp() != null)
                                .flatMap(rule -> rule.getHttp().getPaths().stream())
                                .flatMap(path -> Stream.ofNullable(path.getBackend())))
                .distinct()
                .toList();
    }

    /** Returns the backend's Service, or null if the backend is not a Service. */
    static @Nullable ObjectKey serviceOf(Ingress ingress, IngressBackend backend) {
        var service = backend.getService();
        return service == null
                ? null
                : new ObjectKey(ingress.getMetadata().getNamespace(), service.getName());
    }

    /** Returns a description of the problem, or null if the backend is valid. */
    static @Nullable String validate(
            Ingress ingress,
            IngressBackend backend,
            Function<ObjectKey, @Nullable Service> services,
            boolean externalNames) {
        var key = serviceOf(ingress, backend);
        if (key == null) {
            var resource = backend.getResource();
            return "the backend %s is not served: only Services are"
                    .formatted(
                            resource == null
                                    ? "without a Service"
                                    : resource.getKind() + " " + resource.getName());
        }
        var service = services.apply(key);
        if (service == null) {
            return "the Service %s does not exist".formatted(key);
        }
        var port = backend.getService().getPort();
        if ("ExternalName".equals(service.getSpec().getType())) {
            if (!externalNames) {
                return "the Service %s is of type ExternalName, which is served only after: kubectl annotate ingressclass kaptan %s=true"
                        .formatted(key, EXTERNAL_NAMES);
            }
            if (port != null && port.getNumber() != null) {
                return null; // such a Service need not list its ports
            }
        }
        return port == null || hasPort(service, port)
                ? null
                : "the Service %s has no port %s"
                        .formatted(
                                key, port.getNumber() == null ? port.getName() : port.getNumber());
    }

    /** Returns why the server of an {@code auth-url} cannot be asked, or null. */
    static @Nullable String validateAuth(
            ServiceBackend backend,
            Function<ObjectKey, @Nullable Service> services,
            boolean externalNames) {
        if (backend.isExternal()) {
            return externalNames
                    ? null
                    : "auth-url names the external server %s, so requests get status 500; name a Service as NAME.NAMESPACE.svc, or run: kubectl annotate ingressclass kaptan %s=true"
                            .formatted(backend.service().name(), EXTERNAL_NAMES);
        }
        var service = services.apply(backend.service());
        return service != null
                        && ("ExternalName".equals(service.getSpec().getType())
                                ? externalNames
                                : hasPort(service, new ServiceBackendPort(null, backend.number())))
                ? null
                : "auth-url names port %d of the Service %s, which is not served, so requests get status 500"
                        .formatted(backend.number(), backend.service());
    }

    private static boolean hasPort(Service service, ServiceBackendPort desired) {
        return service.getSpec().getPorts().stream()
                .anyMatch(port ->
                        desired.getNumber() == null
                                ? String.valueOf(desired.getName()).equals(port.getName())
                                : desired.getNumber().equals(port.getPort()));
    }
}
