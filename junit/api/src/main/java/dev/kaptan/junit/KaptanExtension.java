package dev.kaptan.junit;

import dev.kaptan.junit.internal.IsolatedRuntime;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.TestAbortedException;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * The JUnit extension behind {@link KaptanTest}. It starts a cluster before a class's first test
 * and closes it after the last. Nested classes share the cluster.
 */
final class KaptanExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                InvocationInterceptor,
                ParameterResolver {

    private static final Namespace STORE = Namespace.create(KaptanExtension.class);

    /** A test's scope. JUnit would close the scope itself if the store held it directly. */
    private record CurrentTest(TestScope scope) {}

    /**
     * Runs before the test class is initialized, so that clients in static fields are redirected.
     */
    KaptanExtension() {
        if (IsolatedRuntime.isSupported()) {
            DefaultClientConfig.prepare();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        var holder = holder(context);
        var testClass = context.getRequiredTestClass();
        holder.requireSameOptions(testClass);
        if (holder.isPerMethod()) {
            DefaultClientConfig.hold(testClass);
            return;
        }
        var cluster = holder.cluster();
        if (!holder.isOwnedBy(testClass)) {
            cluster.applyManifestsOf(testClass, "default");
        }
        context.getStore(STORE)
                .put(
                        testClass,
                        InjectedFields.set(
                                testClass, context.getTestInstance().orElse(null), cluster));
    }

    @Override
    public void afterAll(ExtensionContext context) throws IllegalAccessException {
        var testClass = context.getRequiredTestClass();
        try (var fields = context.getStore(STORE).remove(testClass, InjectedFields.class)) {
            TestClassCluster.closeIfOwnedBy(testClass);
        }
    }

    /**
     * Returns the holder of the outermost annotated class, which may be a subclass of the one that
     * declares a nested class.
     */
    private static TestClassCluster holder(ExtensionContext context) {
        var store = context.getStore(STORE);
        var holder = store.get(TestClassCluster.class, TestClassCluster.class);
        if (holder == null) {
            holder =
                    Objects.requireNonNull(
                            TestClassCluster.forTestClass(context.getRequiredTestClass()));
            store.put(TestClassCluster.class, holder);
        }
        return holder;
    }

    private static Kaptan cluster(ExtensionContext context) {
        return holder(context).cluster();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IllegalAccessException {
        var instances = context.getRequiredTestInstances().getAllInstances();
        var holder = holder(context);
        if (holder.isPerMethod()) {
            context.getStore(STORE).put(TestClassCluster.class, holder.forMethod());
            for (var instance : instances) {
                if (!holder.isOwnedBy(instance.getClass())) {
                    cluster(context).applyManifestsOf(instance.getClass(), "default");
                }
            }
        }
        var cluster = cluster(context);
        var scope = new TestScope(cluster, context.getRequiredTestMethod().getName());
        context.getStore(STORE).put(CurrentTest.class, new CurrentTest(scope));
        cluster.enter(scope);
        cluster.applyManifestsOf(context.getRequiredTestMethod(), scope.namespace());
        for (var instance : instances) {
            scope.add(InjectedFields.set(instance.getClass(), instance, cluster));
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        var test = context.getStore(STORE).get(CurrentTest.class, CurrentTest.class);
        try (var scope = test == null ? null : test.scope()) {
            context.getExecutionException().ifPresent(failure -> addDiagnostics(failure, context));
        } finally {
            var own =
                    context.getStore(STORE).remove(TestClassCluster.class, TestClassCluster.class);
            if (own != null) {
                own.close();
            }
        }
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation,
            DynamicTestInvocationContext test,
            ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
        } catch (Throwable failure) {
            addDiagnostics(failure, context);
            throw failure;
        }
    }

    private static void addDiagnostics(Throwable failure, ExtensionContext context) {
        var test = context.getStore(STORE).get(CurrentTest.class, CurrentTest.class);
        if (test != null
                && !(failure instanceof TestAbortedException)
                && Stream.of(failure.getSuppressed())
                        .noneMatch(ClusterDiagnostics.class::isInstance)) {
            failure.addSuppressed(test.scope().diagnostics(nameOf(context)));
        }
    }

    private static String nameOf(ExtensionContext context) {
        var owner = context;
        while (owner.getTestMethod().isEmpty()) {
            owner = owner.getParent().orElseThrow();
        }
        return ClusterDiagnostics.nameOf(
                owner.getRequiredTestClass().getName(),
                owner.getRequiredTestMethod().getName(),
                context.getUniqueId());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return supports(parameter.getParameter().getType());
    }

    static boolean supports(Class<?> type) {
        return type == Kaptan.class
                || type == ClusterConnection.class
                || ClientFactory.supports(type);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return resolve(
                parameter.getParameter().getType(),
                parameter.findAnnotation(ClientName.class).orElse(null),
                cluster(context));
    }

    /** Returns the value of a parameter or a field. */
    static Object resolve(Class<?> type, @Nullable ClientName name, Kaptan cluster) {
        if (type == Kaptan.class) {
            return cluster;
        }
        var connection = cluster.connect(name == null ? ClusterConnection.TEST : name.value());
        if (type == ClusterConnection.class) {
            return connection;
        }
        var client = connection.client(type);
        if (client instanceof AutoCloseable closeable) {
            cluster.closeWithTest(closeable);
        }
        return client;
    }
}
