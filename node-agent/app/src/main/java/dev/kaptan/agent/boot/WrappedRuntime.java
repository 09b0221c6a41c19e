package dev.kaptan.agent.boot;

import dev.kaptan.runtime.ContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/** An engine whose calls something else sees. */
final class WrappedRuntime {

    /** A call of a method of the engine, which may answer nothing. */
    @FunctionalInterface
    interface Call {
        @Nullable Object run() throws Throwable;
    }

    /** Makes a call, and has it back with its answer. */
    @FunctionalInterface
    interface Observer {
        @Nullable Object see(String method, Call call) throws Throwable;
    }

    private WrappedRuntime() {}

    static ContainerRuntime of(ContainerRuntime runtime, Observer observer) {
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
