package dev.kaptan.nativeimage.trace;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records the reflection of a JVM. {@link JdkPatcher} puts it into {@code java.base}, and makes the
 * JDK call its public methods. Each process appends lines to a file of its own in the directory
 * {@code kaptan.trace}, at once, because tests kill processes.
 *
 * <p>It runs inside the JDK's linkage of lambdas and string concatenation, so it uses neither.
 */
public final class Recorder {

    static final String DIRECTORY = "kaptan.trace";

    /** The line of a process that runs code which the executable lacks. */
    static final String JVM_ONLY = "jvm-only";

    /** Frames between the JDK's reflection and its caller. */
    private static final String[] INTERMEDIARIES = {
        Recorder.class.getName(),
        "java.lang.Class",
        "java.lang.reflect.",
        "java.lang.invoke.MethodHandles",
        "java.util.concurrent.atomic.",
        "jdk.internal.loader."
    };

    /** Parts of the JDK that the builder handles itself, and test frameworks. */
    private static final String[] HANDLED_CALLERS = {
        "java.lang.", "java.nio.", "java.util.", "jdk.internal.", "sun.instrument.", "sun.invoke.",
                "sun.launcher.",
        "sun.nio.", "sun.reflect.", "sun.text.", "sun.util.", "sun.management.", "com.sun.jmx.",
                "javax.management.",
        "org.junit.", "org.assertj.", "org.awaitility.", "org.apache.maven.", "jdk.proxy",
                "com.sun.proxy."
    };

    private static final ThreadLocal<Boolean> BUSY = new ThreadLocal<>();
    private static final Set<Object> RECORDED = ConcurrentHashMap.newKeySet();
    private static final Map<Class<?>, Boolean> CALLS_LOAD_CLASS = new ConcurrentHashMap<>();
    private static FileOutputStream file;

    private Recorder() {}

    public static void inspected(Class<?> type) {
        record(type, true, "type", type);
    }

    public static void named(String name) {
        record(name, true, "type", name);
    }

    /** The JVM also calls {@code loadClass} to resolve ordinary references. */
    public static void loading(String name) {
        if ("org.springframework.boot.SpringApplication".equals(name)) {
            record(JVM_ONLY, false, JVM_ONLY);
        }
        if (enter()) {
            boolean explicit;
            try {
                explicit = callsLoadClass(caller());
            } finally {
                BUSY.remove();
            }
            if (explicit) {
                named(name);
            }
        }
    }

    public static void used(Member member) {
        if (RECORDED.contains(member)) {
            return;
        }
        if (member instanceof Executable executable) {
            var name = member instanceof Method ? member.getName() : "<init>";
            record(
                    member,
                    true,
                    "method",
                    member.getDeclaringClass(),
                    name,
                    executable.getParameterTypes());
        } else {
            record(member, true, "field", member.getDeclaringClass(), member.getName());
        }
    }

    /** A method handle or variable handle was looked up. */
    public static void resolved(Class<?> owner, String name, Object type) {
        if (type instanceof MethodType method) {
            record(null, true, "method", owner, name, method.parameterArray());
        } else {
            record(null, true, "field", owner, name);
        }
    }

    public static void arrayOf(Class<?> component) {
        if (component != null) {
            record(List.of(component), true, "type", component.getTypeName().concat("[]"));
        }
    }

    public static void proxied(Class<?>[] interfaces) {
        record(Arrays.asList(interfaces), true, "proxy", (Object) interfaces);
    }

    public static void bundle(String name) {
        record(null, false, "bundle", name);
    }

    /** The executable has all resources of the class path, but only the JDK's that are listed. */
    public static void resource(Class<?> base, String name) {
        if (base.getModule().isNamed()) {
            var path =
                    name.startsWith("/")
                            ? name.substring(1)
                            : String.join("/", base.getPackageName().replace('.', '/'), name);
            record(null, false, "resource", base.getModule().getName(), path);
        }
    }

    /**
     * Returns false during the JVM's start, and for the reflection that recording itself causes.
     */
    private static boolean enter() {
        if (ModuleLayer.boot() == null || BUSY.get() != null) {
            return false;
        }
        BUSY.set(true);
        return true;
    }

    private static void record(Object key, boolean checkCaller, Object... columns) {
        if ((key != null && RECORDED.contains(key)) || !enter()) {
            return;
        }
        try {
            if (!checkCaller || !startsWithAny(caller().getName(), HANDLED_CALLERS)) {
                write(join("\t", columns).concat("\n"));
                if (key != null) {
                    RECORDED.add(key);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            BUSY.remove();
        }
    }

    private static String join(String separator, Object[] values) {
        var text = new StringJoiner(separator);
        for (var value : values) {
            if (value instanceof Object[] list) {
                text.add(join(",", list));
            } else {
                text.add(
                        value instanceof Class<?> type
                                ? type.getTypeName()
                                : String.valueOf(value));
            }
        }
        return text.toString();
    }

    private static void write(String line) throws IOException {
        if (RECORDED.add(line)) {
            open().write(line.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static synchronized FileOutputStream open() throws IOException {
        if (file == null) {
            var name =
                    Long.toString(System.currentTimeMillis())
                            .concat(Long.toString(System.nanoTime()));
            file = new FileOutputStream(new File(System.getProperty(DIRECTORY), name), true);
        }
        return file;
    }

    private static Class<?> caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(new FirstCaller());
    }

    static final class FirstCaller implements Function<Stream<StackWalker.StackFrame>, Class<?>> {
        @Override
        public Class<?> apply(Stream<StackWalker.StackFrame> stack) {
            for (var frames = stack.iterator(); frames.hasNext(); ) {
                var type = frames.next().getDeclaringClass();
                if (!startsWithAny(type.getName(), INTERMEDIARIES)) {
                    return type;
                }
            }
            return Object.class;
        }
    }

    private static boolean callsLoadClass(Class<?> caller) {
        var known = CALLS_LOAD_CLASS.get(caller);
        if (known == null) {
            var name = String.join("", "/", caller.getName().replace('.', '/'), ".class");
            try (var code = caller.getResourceAsStream(name)) {
                known =
                        code != null
                                && new String(code.readAllBytes(), StandardCharsets.ISO_8859_1)
                                        .contains("\11loadClass");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            CALLS_LOAD_CLASS.put(caller, known);
        }
        return known;
    }

    private static boolean startsWithAny(String name, String[] prefixes) {
        for (var prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
