package dev.kaptan.agent.boot.metrics;

import dev.kaptan.runtime.ContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** An engine whose calls something else sees. */
final class RuntimeProxyFactory {

    /** A call of a method of the engine, which may answer nothing. */
    @FunctionalInterface
    interface Invocation {
        @Nullable Object run() throws Throwable;
    }

    /** Makes a call, and has it back with its answer. */
    @FunctionalInterface
    interface Interceptor {
        @Nullable Object see(String method, Invocation call) throws Throwable;
    }

    private RuntimeProxyFactory() {}

    static ContainerRuntime of(ContainerRuntime runtime, Interceptor observer) {
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        ContainerRuntime.class.getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (_, method, arguments) ->
                                observer.see(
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
