package dev.kaptan.nativeimage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/** Uses each kind of reflection once. The recorder's own package is part of a patched JDK. */
public final class ReflectionSample {
    volatile int counter;

    public void byName() {}

    public void byList() {}

    public void byHandle(String text) {}

    public void directly() {}

    public static void main(String[] args) throws Throwable {
        var sample = (ReflectionSample) Class.forName(args[0]).getConstructor().newInstance();
        ReflectionSample.class.getMethod("byName");
        for (var method : ReflectionSample.class.getDeclaredMethods()) {
            if (method.getName().equals("byList")) {
                method.invoke(sample);
            }
        }
        MethodHandles.lookup()
                .findVirtual(
                        ReflectionSample.class,
                        "byHandle",
                        MethodType.methodType(void.class, String.class));
        AtomicIntegerFieldUpdater.newUpdater(ReflectionSample.class, "counter");
        Proxy.newProxyInstance(null, new Class<?>[] {Runnable.class}, (_, _, _) -> null);
        ReflectionSample.class.getClassLoader().loadClass("java.util.BitSet");
        Runnable lambda = sample::directly;
        lambda.run();
        Runtime.getRuntime().halt(0);
    }
}
