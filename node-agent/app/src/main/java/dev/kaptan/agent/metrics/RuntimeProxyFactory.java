package dev.kaptan.agent.metrics;

import dev.kaptan.runtime.ContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** Creates container runtime proxies that pass every call through an interceptor. */
final class RuntimeProxyFactory {

    /** An invocation of a runtime method; the result may be null. */
    @FunctionalInterface
    interface Invocation {
        @Nullable Object run() throws Throwable;
    }

    /** Intercepts a runtime call: runs the invocation and returns its result. */
    @FunctionalInterface
    interface Interceptor {
        @Nullable Object intercept(String method, Invocation invocation) throws Throwable;
    }

    private RuntimeProxyFactory() {}

    static ContainerRuntime of(ContainerRuntime runtime, Interceptor interceptor) {
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        ContainerRuntime.class.getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (proxy, method, arguments) ->
                                interceptor.intercept(
                                        method.getName(), () -> call(runtime, method, arguments)));
    }

    private static @Nullable Object call(
            ContainerRuntime runtime, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(runtime, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
