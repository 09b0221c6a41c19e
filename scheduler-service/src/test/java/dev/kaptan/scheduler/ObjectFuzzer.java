package dev.kaptan.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Makes odd objects of an ordinary one: parts are missing, null, empty, extreme or repeated. */
final class ObjectFuzzer {

    private static final List<Object> ODD_VALUES =
            Arrays.asList(
                    null,
                    "",
                    " ",
                    "a",
                    "Is",
                    0,
                    -1,
                    Integer.MAX_VALUE,
                    "9999999999999999999",
                    "-5",
                    "1e-9",
                    List.of(),
                    Map.of(),
                    true);

    private final SplittableRandom random;

    ObjectFuzzer(long seed) {
        random = new SplittableRandom(seed);
    }

    /** A copy in which one to four values are odd. */
    Map<String, Object> of(Map<String, Object> ordinary) {
        Map<String, Object> copy = copy(ordinary);
        for (int i = random.nextInt(4); i >= 0; i--) {
            spoil(copy);
        }
        return copy;
    }

    /** Walks down from a map or list and spoils what it comes to. */
    private void spoil(Object container) {
        if (container instanceof Map<?, ?> map && !map.isEmpty()) {
            @SuppressWarnings("unchecked") // trees of JSON have names for keys
            var fields = (Map<String, Object>) map;
            var name = List.copyOf(fields.keySet()).get(random.nextInt(fields.size()));
            if (!descend(fields.get(name))) {
                if (random.nextInt(4) == 0) {
                    fields.remove(name);
                } else {
                    fields.put(name, oddValue());
                }
            }
        } else if (container instanceof List<?> list && !list.isEmpty()) {
            @SuppressWarnings("unchecked") // elements of JSON's lists are any values
            var elements = (List<Object>) list;
            int index = random.nextInt(elements.size());
            if (!descend(elements.get(index))) {
                elements.add(random.nextBoolean() ? null : elements.get(index));
            }
        }
    }

    private boolean descend(Object value) {
        boolean deeper = (value instanceof Map || value instanceof List) && random.nextInt(6) > 0;
        if (deeper) {
            spoil(value);
        }
        return deeper;
    }

    private Object oddValue() {
        return copyOf(ODD_VALUES.get(random.nextInt(ODD_VALUES.size())));
    }

    private static Map<String, Object> copy(Map<String, Object> map) {
        var copy = new HashMap<String, Object>();
        map.forEach((name, value) -> copy.put(name, copyOf(value)));
        return copy;
    }

    @SuppressWarnings("unchecked") // trees of JSON have names for keys
    private static Object copyOf(Object value) {
        return switch (value) {
            case Map<?, ?> map -> copy((Map<String, Object>) map);
            case List<?> list -> new ArrayList<>(list.stream().map(ObjectFuzzer::copyOf).toList());
            case null, default -> value;
        };
    }
}
