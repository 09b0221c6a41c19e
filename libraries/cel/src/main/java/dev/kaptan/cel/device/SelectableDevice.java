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
 * A device as expressions see it. Attributes and capacities are grouped by the domains of their
 * names; those without one have the driver's.
 */
public final class SelectableDevice implements ObjectValue {

    /** Upstream's ResourceSliceMaxAttributesAndCapacitiesPerDevice. */
    private static final long MOST_ENTRIES = 32;

    /** Upstream's DeviceAttributeMaxValueLength. */
    private static final long LONGEST_VALUE = 64;

    private static final long LONGEST_DRIVER = 63;

    private static final String NAME = "kubernetes.DRADevice";

    static final DeclaredType TYPE =
            DeclaredType.object(
                    NAME,
                    Map.of(
                            "driver",
                            DeclaredType.scalar("string", LONGEST_DRIVER, 2),
                            "attributes",
                            grouped(DeclaredType.dynamic(LONGEST_VALUE)),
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
     * @param shareable its {@code allowMultipleAllocations}
     */
    public SelectableDevice(String driver, boolean shareable) {
        this.driver = driver;
        this.shareable = shareable;
    }

    private static DeclaredType grouped(DeclaredType value) {
        return DeclaredType.map(DeclaredType.map(value, MOST_ENTRIES), MOST_ENTRIES);
    }

    /**
     * Adds an attribute while the device is made.
     *
     * @param value a Long, a Boolean, a String or a list of them
     */
    public SelectableDevice attribute(String name, Object value) {
        put(attributes, name, value);
        return this;
    }

    /** Adds an attribute with a semantic version; what is none stays text. */
    public SelectableDevice version(String name, String text) {
        return attribute(name, versionOf(text));
    }

    /** A version as expressions compare it. */
    public static Object versionOf(String text) {
        try {
            return SemanticVersion.parse(text);
        } catch (IllegalArgumentException malformed) {
            return text;
        }
    }

    /** Adds a capacity while the device is made. */
    public SelectableDevice capacity(String name, Quantity amount) {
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
     * Entries by domain. One that is not there has no entries, so that expressions need not ask.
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
