package dev.kaptan.nativeimage.trace;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a directory for {@code --patch-module java.base=DIR}, with which a JVM reports its
 * reflection to {@link Recorder}. GraalVM's tracing agent does the same, but is not part of every
 * builder, and loses the trace of a process that is killed.
 */
public final class JdkPatcher {

    /**
     * A call to insert into methods of the JDK.
     *
     * @param signature a regular expression for the start of a method's name and descriptor
     * @param slots the local variables to pass on entry; none to pass the result on return
     */
    private record Hook(Class<?> owner, String signature, String recorder, int... slots) {
        boolean matches(MethodModel method) {
            return Pattern.compile(signature)
                    .matcher(method.methodName().stringValue() + method.methodType().stringValue())
                    .lookingAt();
        }
    }

    private static final List<Hook> HOOKS =
            List.of(
                    new Hook(Class.class, "forName\\(Ljava/lang/String", "named", 0),
                    new Hook(Class.class, "forName\\(Ljava/lang/Module", "named", 1),
                    new Hook(
                            Class.class,
                            "privateGetDeclared|getRecordComponents\\(|getDeclaredClasses\\(",
                            "inspected",
                            0),
                    new Hook(Class.class, "get(Declared)?(Field|Method|Constructor)\\(", "used"),
                    new Hook(Class.class, "getResource(AsStream)?\\(", "resource", 0, 1),
                    new Hook(ClassLoader.class, "loadClass\\(Ljava/lang/String;\\)", "loading", 1),
                    new Hook(Method.class, "invoke\\(Ljava", "used", 0),
                    new Hook(Constructor.class, "newInstanceWithCaller", "used", 0),
                    new Hook(Field.class, "get(Override)?FieldAccessor\\(\\)", "used", 0),
                    new Hook(
                            MethodHandles.Lookup.class,
                            "unreflect(Constructor|Getter|Setter|VarHandle)?\\(",
                            "used",
                            1),
                    new Hook(
                            MethodHandles.Lookup.class,
                            "resolveOrFail\\(BLjava/lang/Class",
                            "resolved",
                            2,
                            3,
                            4),
                    new Hook(Array.class, "newInstance\\(Ljava/lang/Class;I", "arrayOf", 0),
                    new Hook(
                            Proxy.class, "newProxyInstance\\(Ljava/lang/ClassLoader", "proxied", 1),
                    new Hook(
                            ResourceBundle.class,
                            "getBundleImpl\\(Ljava/lang/Module",
                            "bundle",
                            2));

    private final Set<Hook> unused = new HashSet<>(HOOKS);

    private JdkPatcher() {}

    /**
     * @param args the directory
     */
    public static void main(String[] args) throws IOException {
        var directory = Path.of(args[0]);
        var patcher = new JdkPatcher();
        for (var type : Recorder.class.getNestMembers()) {
            write(directory, type, read(type));
        }
        for (var owner : HOOKS.stream().map(Hook::owner).distinct().toList()) {
            write(directory, owner, patcher.patch(owner));
        }
        if (!patcher.unused.isEmpty()) {
            throw new IllegalStateException("this JDK has no method for " + patcher.unused);
        }
    }

    private byte[] patch(Class<?> owner) throws IOException {
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(read(owner)),
                        (builder, element) -> {
                            var hook =
                                    HOOKS.stream()
                                            .filter(each ->
                                                    each.owner() == owner
                                                            && element instanceof MethodModel method
                                                            && each.matches(method))
                                            .findFirst();
                            if (hook.isPresent()) {
                                unused.remove(hook.get());
                                builder.transformMethod(
                                        (MethodModel) element,
                                        MethodTransform.transformingCode(
                                                new Insertion(hook.get())));
                            } else {
                                builder.with(element);
                            }
                        });
    }

    private record Insertion(Hook hook) implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            if (hook.slots().length > 0) {
                Arrays.stream(hook.slots()).forEach(code::aload);
                call(code);
            }
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (hook.slots().length == 0 && element instanceof ReturnInstruction) {
                call(code.dup());
            }
            code.with(element);
        }

        private void call(CodeBuilder code) {
            var method =
                    Stream.of(Recorder.class.getMethods())
                            .filter(each -> each.getName().equals(hook.recorder()))
                            .findFirst()
                            .orElseThrow();
            code.invokestatic(
                    ClassDesc.of(Recorder.class.getName()),
                    method.getName(),
                    MethodType.methodType(void.class, method.getParameterTypes())
                            .describeConstable()
                            .orElseThrow());
        }
    }

    private static String fileName(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private static byte[] read(Class<?> type) throws IOException {
        try (var code = type.getResourceAsStream("/" + fileName(type))) {
            return code.readAllBytes();
        }
    }

    private static void write(Path directory, Class<?> type, byte[] code) throws IOException {
        var file = directory.resolve(fileName(type));
        Files.createDirectories(file.getParent());
        Files.write(file, code);
    }
}
