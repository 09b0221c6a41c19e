package dev.kaptan.nativeimage.build;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.dsl.Nameable;
import io.fabric8.kubernetes.client.dsl.Namespaceable;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives from the declarations of a class how Jackson, picocli, Spring's binder, protobuf and the
 * client's proxies may use it by reflection. Unlike a trace, this also covers what no test runs.
 * Thread-safe.
 */
public final class DeclaredReflection {

    /** Receives the registrations, possibly more than once. */
    public interface Registry {
        /** The class can be found by name, and its methods and constructors can be listed. */
        void inspect(Class<?> type);

        void invoke(Executable executable);

        void access(Field field);

        /** A dynamic proxy implements this one interface. */
        void proxy(Class<?> type);

        /** Java serialization writes and reads instances of the class. */
        void serialize(Class<?> type);
    }

    private static final String OURS = "dev.kaptan.";
    private static final String MODEL = "io.fabric8.kubernetes.api.model.";

    /** A class of fabric8 in a constant of a class file, alone or within a descriptor. */
    private static final Pattern FABRIC8_CLASS = Pattern.compile("io/fabric8/kubernetes/[\\w/$]+");

    private static final Pattern ACCESSOR = Pattern.compile("(get|is|set)[A-Z0-9$_].*");

    /** What protobuf calls to print a message. */
    private static final Pattern MESSAGE_READER = Pattern.compile("(get|has)[A-Z].*|valueOf");

    /**
     * The exceptions that Ratis may send to another member, which it serializes with their causes.
     */
    private static final Pattern RAFT_FAILURE =
            Pattern.compile(
                    "(java\\.(io|lang|net|nio|util)|org\\.apache\\.ratis|dev\\.kaptan\\.state)\\..*");

    private static final List<Class<?>> THROWABLE_PARTS =
            List.of(
                    String.class,
                    StackTraceElement.class,
                    StackTraceElement[].class,
                    ArrayList.class,
                    Collections.emptyList().getClass());

    private final Registry registry;
    private final Set<Class<?>> bound = ConcurrentHashMap.newKeySet();
    private final Set<String> named = ConcurrentHashMap.newKeySet();

    public DeclaredReflection(Registry registry) {
        this.registry = registry;
    }

    /** Registers what follows from the program using a class. */
    public void reached(Class<?> type) {
        if (Throwable.class.isAssignableFrom(type)
                && RAFT_FAILURE.matcher(type.getName()).matches()) {
            registry.serialize(type);
            THROWABLE_PARTS.forEach(registry::serialize);
        }
        if (type.isArray() || type.isPrimitive() || type.getClassLoader() == null) {
            return;
        }
        try {
            if (type.isHidden()) {
                reachedLambda(type);
            } else {
                reachedClass(type);
            }
        } catch (LinkageError | TypeNotPresentException optionalDependency) {
            // Reflection on this class fails on the JVM too.
        }
    }

    /** A serializable method reference reveals its method to {@code PropertyBinder}. */
    private void reachedLambda(Class<?> type) {
        if (type.getName().startsWith(OURS)) {
            methods(type, method -> method.getName().equals("writeReplace"));
        }
    }

    private void reachedClass(Class<?> type) {
        boolean ours = type.getName().startsWith(OURS);
        if (inherits(
                type,
                "protobuf.GeneratedMessage",
                "protobuf.GeneratedMessageV3",
                "protobuf.ProtocolMessageEnum")) {
            registry.inspect(type);
            methods(type, method -> MESSAGE_READER.matcher(method.getName()).matches());
            Stream.of(type.getDeclaredClasses())
                    .filter(each -> each.getSimpleName().equals("Builder"))
                    .forEach(registry::inspect);
        } else if (inherits(type, "netty.channel.ChannelHandler")) {
            registry.inspect(type); // Netty reads its type argument, and its annotations
        } else if (inherits(type, "websocket.api.Session$Listener")) {
            registry.inspect(type);
            methods(type, method -> method.getName().startsWith("onWebSocket"));
        } else if (inherits(type, "websocket.core.messages.MessageSink")) {
            construct(type); // Jetty chooses one by the methods of a listener
        } else if (inherits(type, "type.TypeReference")) {
            bind(type.getGenericSuperclass());
        } else if (ours && (type.isRecord() || type.isEnum() || isAnnotated(type, "picocli."))) {
            bind(type);
        } else if (!type.getName().startsWith(MODEL) && isAnnotated(type, "jackson.")) {
            bind(type);
        } else if (ours
                && inherits(
                        type,
                        "ITypeConverter",
                        "IModelTransformer",
                        "ValueSerializer",
                        "ValueDeserializer")) {
            construct(type);
        }
        if (ours) {
            fabric8ClassesNamedBy(type).forEach(this::named);
        }
    }

    /** The client reaches every class of the model, so only those that Kaptan names count. */
    private void named(Class<?> type) {
        if (type.getName().startsWith(MODEL) && isAnnotated(type, "jackson.")) {
            bind(type);
        } else if (type.isInterface()
                && Stream.of(
                                Client.class,
                                Nameable.class,
                                Namespaceable.class,
                                NamespaceableResource.class)
                        .anyMatch(step -> step.isAssignableFrom(type))) {
            registry.proxy(type); // see NameValidatingClient
        }
    }

    private Stream<Class<?>> fabric8ClassesNamedBy(Class<?> type) {
        var loader = type.getClassLoader();
        try (var file = loader.getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
            var names = new ArrayList<String>();
            if (file != null) {
                for (var constant : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
                    if (constant instanceof Utf8Entry text) {
                        FABRIC8_CLASS
                                .matcher(text.stringValue())
                                .results()
                                .forEach(match -> names.add(match.group().replace('/', '.')));
                    }
                }
            }
            return names.stream().filter(named::add).flatMap(name -> load(name, loader));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException e) {
            return Stream.empty();
        }
    }

    /** Registers a type whose properties are read and written by name, and those of its fields. */
    private void bind(@Nullable Type type) {
        switch (type) {
            case Class<?> array when array.isArray() -> {
                registry.inspect(array);
                bind(array.componentType());
            }
            case Class<?> plain -> bindClass(plain);
            case ParameterizedType generic -> {
                bind(generic.getRawType());
                Stream.of(generic.getActualTypeArguments()).forEach(this::bind);
            }
            case GenericArrayType array -> bind(array.getGenericComponentType());
            case WildcardType wildcard -> Stream.of(wildcard.getUpperBounds()).forEach(this::bind);
            case null, default -> {}
        }
    }

    private void bindClass(Class<?> type) {
        if (type.isPrimitive() || !bound.add(type)) {
            return;
        }
        boolean bean =
                isAnnotated(type, "jackson.")
                        || isAnnotated(type, "picocli.")
                        || type.getName().startsWith("com.github.dockerjava.api.model.");
        if (!bean && !type.isRecord() && !type.isEnum()) {
            return;
        }
        construct(type);
        var components =
                Stream.ofNullable(type.getRecordComponents())
                        .flatMap(Stream::of)
                        .map(each -> each.getAccessor())
                        .toList();
        methods(
                type,
                method ->
                        components.contains(method)
                                || (type.isEnum() && method.getName().equals("values"))
                                || (has(method, "jackson.") && !has(method, "JsonIgnore"))
                                || has(method, "picocli.")
                                || (bean && isAccessor(method)));
        for (var field : type.getDeclaredFields()) {
            if (field.isEnumConstant() || !Modifier.isStatic(field.getModifiers())) {
                registry.access(field);
                bind(field.getGenericType());
                if (type.isRecord()) {
                    elementArrays(field.getGenericType());
                }
            }
        }
        bind(type.getGenericSuperclass());
        bindCompanions(type);
    }

    /**
     * Jackson inspects the class of each collection that it writes, and creates an array of the
     * element type for members such as {@code E[]}. Which classes have those depends on the value,
     * even on its size, so every declared element type gets its array type.
     */
    private void elementArrays(Type type) {
        if (type instanceof ParameterizedType generic) {
            for (var argument : generic.getActualTypeArguments()) {
                var raw =
                        argument instanceof ParameterizedType inner ? inner.getRawType() : argument;
                if (raw instanceof Class<?> element) {
                    registry.inspect(element.arrayType());
                }
                elementArrays(argument);
            }
        }
    }

    /** Annotations name nested serializers, and the client finds the list of a kind by its name. */
    private void bindCompanions(Class<?> type) {
        for (var nested : type.getDeclaredClasses()) {
            if (inherits(
                    nested,
                    "ValueSerializer",
                    "ValueDeserializer",
                    "JsonSerializer",
                    "JsonDeserializer")) {
                construct(nested);
            }
        }
        if (HasMetadata.class.isAssignableFrom(type)) {
            load(type.getName() + "List", type.getClassLoader()).forEach(this::bind);
        }
    }

    private static boolean isAccessor(Method method) {
        return method.getParameterCount() <= 1 && ACCESSOR.matcher(method.getName()).matches();
    }

    private void construct(Class<?> type) {
        registry.inspect(type);
        if (!type.isEnum() && !Modifier.isAbstract(type.getModifiers())) {
            Stream.of(type.getDeclaredConstructors()).forEach(registry::invoke);
        }
    }

    private void methods(Class<?> type, Predicate<Method> selection) {
        Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isBridge())
                .filter(selection)
                .forEach(registry::invoke);
    }

    /** Compares the ends of names, because some libraries exist in two packages. */
    private static boolean inherits(Class<?> type, String... names) {
        return Stream.concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(parent ->
                        Stream.of(names).anyMatch(parent.getName()::endsWith)
                                || inherits(parent, names));
    }

    private static boolean isAnnotated(Class<?> type, String library) {
        return !type.isAnnotation()
                && Stream.of(
                                new AnnotatedElement[] {type},
                                type.getDeclaredFields(),
                                type.getDeclaredMethods(),
                                type.getDeclaredConstructors())
                        .flatMap(Stream::of)
                        .anyMatch(element -> has(element, library));
    }

    private static boolean has(AnnotatedElement element, String library) {
        return Stream.of(element.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().contains(library));
    }
}
