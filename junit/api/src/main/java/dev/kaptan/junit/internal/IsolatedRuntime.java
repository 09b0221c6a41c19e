package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Loads the runtime once, and switches the context class loader for calls into and out of it. */
public final class IsolatedRuntime {

    private static final int MIN_JAVA_VERSION = 21;

    private static @Nullable ClusterProvider provider;

    private IsolatedRuntime() {}

    /** Returns whether this JVM can run a cluster. */
    public static boolean isSupported() {
        return Runtime.version().feature() >= MIN_JAVA_VERSION;
    }

    /**
     * Returns the runtime's entry point.
     *
     * @throws IllegalStateException if the JVM is too old or the runtime is not on the class path
     */
    public static synchronized ClusterProvider provider() {
        if (!isSupported()) {
            throw new IllegalStateException(
                    "kaptan-junit needs Java %d or newer; these tests run on Java %d"
                            .formatted(MIN_JAVA_VERSION, Runtime.version().feature()));
        }
        if (provider == null) {
            provider = load();
        }
        return provider;
    }

    private static ClusterProvider load() {
        try {
            var loader = new RuntimeClassLoader();
            var found = ServiceLoader.load(ClusterProvider.class, loader).findFirst().orElseThrow();
            return ClusterProvider.class.cast(withContext(loader, ClusterProvider.class, found));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "kaptan-junit cannot unpack its jars into "
                            + System.getProperty("java.io.tmpdir"),
                    e);
        }
    }

    /** Wraps a callback of the test, so that it runs with the current context class loader. */
    @SuppressWarnings("unchecked") // the proxy implements the same interface
    public static <T, R> Function<T, R> callback(Function<T, R> function) {
        return callback(Function.class, function);
    }

    /** Like {@link #callback(Function)}, for any interface. */
    public static <T> T callback(Class<T> type, T target) {
        return type.cast(withContext(Thread.currentThread().getContextClassLoader(), type, target));
    }

    /** Wraps an object, and the closeable objects that it returns, in a context class loader. */
    private static Object withContext(ClassLoader loader, Class<?> type, Object target) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    var result = invoke(loader, method, target, arguments);
                    if (result != null
                            && Registration.class.isAssignableFrom(method.getReturnType())) {
                        return withContext(loader, method.getReturnType(), result);
                    }
                    return result;
                };
        return Proxy.newProxyInstance(
                IsolatedRuntime.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static @Nullable Object invoke(
            ClassLoader loader, Method method, Object target, Object @Nullable [] arguments)
            throws Throwable {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
