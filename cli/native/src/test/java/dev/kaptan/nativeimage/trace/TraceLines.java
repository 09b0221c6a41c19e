package dev.kaptan.nativeimage.trace;

import dev.kaptan.nativeimage.build.DeclaredReflection;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects registrations as the lines that {@link Recorder} would write for them. */
final class TraceLines implements DeclaredReflection.Registry {

    final Set<String> lines = new HashSet<>();

    static String signature(Executable executable) {
        return (executable instanceof Method ? executable.getName() : "<init>")
                + "\t"
                + Stream.of(executable.getParameterTypes())
                        .map(Class::getTypeName)
                        .collect(Collectors.joining(","));
    }

    @Override
    public void inspect(Class<?> type) {
        lines.add("type\t" + type.getTypeName());
    }

    @Override
    public void invoke(Executable executable) {
        lines.add(
                "method\t"
                        + executable.getDeclaringClass().getName()
                        + "\t"
                        + signature(executable));
    }

    @Override
    public void access(Field field) {
        lines.add("field\t" + field.getDeclaringClass().getName() + "\t" + field.getName());
    }

    @Override
    public void proxy(Class<?> type) {
        lines.add("proxy\t" + type.getName());
    }

    @Override
    public void serialize(Class<?> type) {
        lines.add("serializable\t" + type.getTypeName());
    }
}
