package dev.kaptan.client.connect;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Nameable;
import io.fabric8.kubernetes.client.dsl.Namespaceable;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.TypeVariable;
import java.util.List;

/**
 * Validates every resource name that is passed to fabric8's DSL (ADR 45). fabric8 inserts names
 * into the URL unescaped, so an HTTP interceptor cannot distinguish the name {@code web/log} from a
 * subresource. fabric8 has no earlier hook, so the client and its DSL objects are wrapped in
 * dynamic proxies.
 */
public final class NameValidatingClient implements InvocationHandler {

    private final Object delegate;

    private NameValidatingClient(Object delegate) {
        this.delegate = delegate;
    }

    /**
     * Wraps the client so that it throws {@link InvalidNameException} instead of sending an invalid
     * name.
     */
    public static KubernetesClient of(KubernetesClient client) {
        return Proxy.isProxyClass(client.getClass())
                ? client
                : (KubernetesClient) wrap(client, NamespacedKubernetesClient.class);
    }

    private static Object wrap(Object target, Class<?> type) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new NameValidatingClient(target));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
            throws Throwable {
        String name = method.getName();
        if (arguments != null && name.equals("equals")) {
            return proxy == arguments[0];
        }
        if (arguments != null && arguments.length > 0) {
            validate(name, arguments[0]);
        }
        Object result;
        try {
            result = method.invoke(delegate, arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
        Class<?> type = nextStep(proxy, method, result);
        return result == null || type == null ? result : wrap(result, type);
    }

    /**
     * Returns the interface with which to proxy a method's result, or null if the result is not a
     * DSL object that accepts names.
     */
    private static @Nullable Class<?> nextStep(
            Object proxy, Method method, @Nullable Object result) {
        if (result instanceof NamespacedKubernetesClient) {
            return NamespacedKubernetesClient.class;
        }
        if (proxy instanceof MixedOperation<?, ?, ?> && method.getName().equals("inNamespace")) {
            return MixedOperation.class;
        }
        Class<?> declared = method.getReturnType();
        boolean acceptsNames =
                Client.class.isAssignableFrom(declared)
                        || Nameable.class.isAssignableFrom(declared)
                        || Namespaceable.class.isAssignableFrom(declared)
                        || declared == NamespaceableResource.class;
        // Do not proxy the result of a generic method: the caller casts it to an unknown type.
        return acceptsNames
                        && declared.isInterface()
                        && !(method.getGenericReturnType() instanceof TypeVariable<?>)
                ? declared
                : null;
    }

    private static void validate(String method, @Nullable Object argument) {
        switch (method) {
            case "withName", "inNamespace", "getApiGroup" -> {
                if (argument instanceof String name) {
                    validateIfSet(name);
                }
            }
            case "getApiResources", "genericKubernetesResources" -> {
                if (argument instanceof String groupVersion) {
                    List.of(groupVersion.split("/", 2)).forEach(PathSegments::requireLiteral);
                }
            }
            case "resource" -> {
                if (argument instanceof HasMetadata object && object.getMetadata() != null) {
                    validateIfSet(object.getMetadata().getNamespace());
                    validateIfSet(object.getMetadata().getName());
                }
            }
            default -> {}
        }
    }

    /** Validates a name unless it is unset: an object may lack a namespace or use generateName. */
    private static void validateIfSet(@Nullable String name) {
        if (name != null && !name.isEmpty()) {
            PathSegments.requireLiteral(name);
        }
    }
}
