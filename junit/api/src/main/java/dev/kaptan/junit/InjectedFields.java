package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The fields of a test class that the extension has set. Closing makes them null again. */
record InjectedFields(List<Field> fields, @Nullable Object instance) implements AutoCloseable {

    /**
     * Sets the fields that are null. Those with an annotation are left to Spring or Mockito.
     *
     * @param instance null to set only static fields
     */
    static InjectedFields set(Class<?> testClass, @Nullable Object instance, Kaptan cluster)
            throws IllegalAccessException {
        var set = new ArrayList<Field>();
        for (var field :
                ReflectionSupport.findFields(
                        testClass, InjectedFields::isInjectable, HierarchyTraversalMode.TOP_DOWN)) {
            field.setAccessible(true);
            if ((instance != null || Modifier.isStatic(field.getModifiers()))
                    && field.get(instance) == null) {
                field.set(
                        instance,
                        KaptanExtension.resolve(
                                field.getType(), field.getAnnotation(ClientName.class), cluster));
                set.add(field);
            }
        }
        return new InjectedFields(set, instance);
    }

    private static boolean isInjectable(Field field) {
        return KaptanExtension.supports(field.getType())
                && !Modifier.isFinal(field.getModifiers())
                && Stream.of(field.getAnnotations()).allMatch(ClientName.class::isInstance);
    }

    @Override
    public void close() throws IllegalAccessException {
        for (var field : fields) {
            field.set(instance, null);
        }
    }
}
