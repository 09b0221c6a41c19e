package dev.kaptan.junit;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

import java.lang.reflect.AnnotatedElement;
import java.util.List;

/**
 * The JUnit extension behind {@link KaptanTest}. It starts a cluster before a class's first test
 * and closes it after the last. Nested classes share the cluster.
 */
final class KaptanExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver {
    private static final Namespace STORE = Namespace.create(KaptanExtension.class);
    private static final String OFFICIAL_CLIENT = "io.kubernetes.client.openapi.ApiClient";

    @Override
    public void beforeAll(ExtensionContext context) {
        if (context.getStore(STORE).get(Kaptan.class) == null) {
            start(context);
        }
        apply(cluster(context), context.getRequiredTestClass(), "default");
    }

    private static void start(ExtensionContext context) {
        var store = context.getStore(STORE);
        var running = TestClassCluster.of(context.getRequiredTestClass());
        store.put(Kaptan.class, running.cluster());
        store.put(ClusterOwner.class, new ClusterOwner(context.getUniqueId(), running));
    }

    /** A cluster, and the ID of the JUnit context whose completion closes it. */
    private record ClusterOwner(String context, TestClassCluster running) {}

    private static void apply(Kaptan cluster, AnnotatedElement annotated, String namespace) {
        AnnotationSupport.findAnnotation(annotated, Manifests.class)
                .map(Manifests::value)
                .map(List::of)
                .orElse(List.of())
                .forEach(resource -> cluster.apply(resource, namespace));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        var store = context.getStore(STORE);
        var owner = store.get(ClusterOwner.class, ClusterOwner.class);
        if (owner != null && owner.context.equals(context.getUniqueId())) {
            owner.running.close();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        var cluster = cluster(context);
        var test = TestNamespace.create(cluster, context.getRequiredTestMethod().getName());
        context.getStore(STORE).put(TestNamespace.class, test);
        apply(cluster, context.getRequiredTestMethod(), test.name());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var test = test(context);
        if (test == null) {
            return;
        }
        context.getExecutionException()
                .ifPresent(failure -> failure.addSuppressed(test.report(context.getDisplayName())));
        test.close();
    }

    private static Kaptan cluster(ExtensionContext context) {
        var cluster = context.getStore(STORE).get(Kaptan.class, Kaptan.class);
        if (cluster == null) {
            throw new IllegalStateException(
                    "the cluster is not available before the first test of the class");
        }
        return cluster;
    }

    private static @Nullable TestNamespace test(ExtensionContext context) {
        return context.getStore(STORE).get(TestNamespace.class, TestNamespace.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        var type = parameter.getParameter().getType();
        return type == Kaptan.class
                || type == KubernetesClient.class
                || type.getName().equals(OFFICIAL_CLIENT);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        var cluster = cluster(context);
        var type = parameter.getParameter().getType();
        if (type == Kaptan.class) {
            return cluster;
        }
        if (type == KubernetesClient.class) {
            var test = test(context);
            return test == null ? cluster.client() : test.client();
        }
        return OfficialClientFactory.of(cluster.url());
    }
}
