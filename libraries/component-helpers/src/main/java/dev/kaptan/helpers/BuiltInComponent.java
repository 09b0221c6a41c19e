package dev.kaptan.helpers;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A part of Kaptan that other clusters install as an add-on, and that users can turn off. */
public enum BuiltInComponent {
    INGRESS,
    GATEWAY,
    SERVICELB,
    LOCAL_STORAGE,
    CNI,
    KUBE_PROXY;

    /** Returns the name in options, such as {@code local-storage}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static List<String> keys() {
        return Stream.of(values()).map(BuiltInComponent::key).toList();
    }
}
