package dev.kaptan.cel.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.cel.library.SemanticVersion;
import dev.kaptan.cel.type.DeclaredType;
import dev.kaptan.cel.value.LiteralMap;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.ObjectValue;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@code device} variable of CEL device selectors. Attributes and capacities are grouped by the
 * domain prefix of their names. A name without a prefix belongs to the driver's domain.
 */
public final class CelDeviceVariable implements ObjectValue {

    /** Upstream's ResourceSliceMaxAttributesAndCapacitiesPerDevice. */
    private static final long MAX_ENTRIES = 32;

    /** Upstream's DeviceAttributeMaxValueLength. */
    private static final long MAX_VALUE_LENGTH = 64;

    private static final long MAX_DRIVER_LENGTH = 63;

    private static final String NAME = "kubernetes.DRADevice";

    static final DeclaredType TYPE =
            DeclaredType.object(
                    NAME,
                    Map.of(
                            "driver",
                            DeclaredType.scalar("string", MAX_DRIVER_LENGTH, 2),
                            "attributes",
                            grouped(DeclaredType.dynamic(MAX_VALUE_LENGTH)),
                            "capacity",
                            grouped(DeclaredType.named("kubernetes.Quantity")),
                            "allowMultipleAllocations",
                            DeclaredType.BOOL),
                    2);

    private final String driver;
    private final boolean shareable;
    private final DomainMap attributes = new DomainMap();
    private final DomainMap capacity = new DomainMap();

    /**
     * Creates a device.
     *
     * @param shareable the value of {@code allowMultipleAllocations}
     */
    public CelDeviceVariable(String driver, boolean shareable) {
        this.driver = driver;
        this.shareable = shareable;
    }

    private static DeclaredType grouped(DeclaredType value) {
        return DeclaredType.map(DeclaredType.map(value, MAX_ENTRIES), MAX_ENTRIES);
    }

    /**
     * Adds an attribute. Call this only before the device is used in an evaluation.
     *
     * @param value a Long, a Boolean, a String or a list of them
     */
    public CelDeviceVariable attribute(String name, Object value) {
        put(attributes, name, value);
        return this;
    }

    /** Adds a semantic version attribute. An invalid version stays a string. */
    public CelDeviceVariable version(String name, String text) {
        return attribute(name, versionOf(text));
    }

    /** Parses a semantic version for CEL, or returns the text if it is invalid. */
    public static Object versionOf(String text) {
        try {
            return SemanticVersion.parse(text);
        } catch (IllegalArgumentException malformed) {
            return text;
        }
    }

    /** Adds a capacity. Call this only before the device is used in an evaluation. */
    public CelDeviceVariable capacity(String name, Quantity amount) {
        put(capacity, name, amount);
        return this;
    }

    private void put(DomainMap domains, String name, Object value) {
        int slash = name.indexOf('/');
        domains.put(
                slash < 0 ? driver : name.substring(0, slash), name.substring(slash + 1), value);
    }

    @Override
    public String typeName() {
        return NAME;
    }

    @Override
    public @Nullable Object field(String name) {
        return switch (name) {
            case "driver" -> driver;
            case "attributes" -> attributes;
            case "capacity" -> capacity;
            case "allowMultipleAllocations" -> shareable;
            default -> null;
        };
    }

    @Override
    public Iterable<String> fields() {
        return List.of("driver", "attributes", "capacity", "allowMultipleAllocations");
    }

    /**
     * A device's attributes or capacities, by domain. An unknown domain yields an empty map instead
     * of an error.
     */
    private static final class DomainMap implements MapValue {
        private static final LiteralMap EMPTY = new LiteralMap();

        private final Map<Object, LiteralMap> entries = new HashMap<>();

        void put(String domain, String name, Object value) {
            entries.computeIfAbsent(domain, absent -> new LiteralMap()).put(name, value);
        }

        @Override
        public Object get(Object key) {
            return entries.getOrDefault(key, EMPTY);
        }

        @Override
        public boolean contains(Object key) {
            return entries.containsKey(key);
        }

        @Override
        public int size() {
            return entries.size();
        }

        @Override
        public Iterable<Object> keys() {
            return entries.keySet();
        }
    }
}
