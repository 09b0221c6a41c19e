package dev.kaptan.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Fuzzes a valid object by making fields missing, null, empty, extreme or repeated. */
final class ObjectFuzzer {

    private static final List<Object> FUZZ_VALUES =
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

    /** Returns a copy with one to four mutated values. */
    Map<String, Object> fuzz(Map<String, Object> ordinary) {
        Map<String, Object> copy = copy(ordinary);
        for (int i = random.nextInt(4); i >= 0; i--) {
            mutate(copy);
        }
        return copy;
    }

    /** Descends into a map or list and mutates the value it reaches. */
    private void mutate(Object container) {
        if (container instanceof Map<?, ?> map && !map.isEmpty()) {
            @SuppressWarnings("unchecked") // JSON object keys are strings
            var fields = (Map<String, Object>) map;
            var name = List.copyOf(fields.keySet()).get(random.nextInt(fields.size()));
            if (!descend(fields.get(name))) {
                if (random.nextInt(4) == 0) {
                    fields.remove(name);
                } else {
                    fields.put(name, fuzzValue());
                }
            }
        } else if (container instanceof List<?> list && !list.isEmpty()) {
            @SuppressWarnings("unchecked") // JSON array elements can have any type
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
            mutate(value);
        }
        return deeper;
    }

    private Object fuzzValue() {
        return copyOf(FUZZ_VALUES.get(random.nextInt(FUZZ_VALUES.size())));
    }

    private static Map<String, Object> copy(Map<String, Object> map) {
        var copy = new HashMap<String, Object>();
        map.forEach((name, value) -> copy.put(name, copyOf(value)));
        return copy;
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    private static Object copyOf(Object value) {
        return switch (value) {
            case Map<?, ?> map -> copy((Map<String, Object>) map);
            case List<?> list -> new ArrayList<>(list.stream().map(ObjectFuzzer::copyOf).toList());
            case null, default -> value;
        };
    }
}
