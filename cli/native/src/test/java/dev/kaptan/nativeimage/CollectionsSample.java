package dev.kaptan.nativeimage;

import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes collections of each size for which the JDK has a class of its own. */
public record CollectionsSample(List<InList> list, Set<InSet> set, Map<String, List<InMap>> map) {

    record InList(int number) {}

    record InSet(int number) {}

    record InMap(int number) {}

    public static void main(String[] args) {
        for (int size = 0; size < 4; size++) {
            var numbers = IntStream.range(0, size).boxed().toList();
            Function<Integer, List<InMap>> values = _ -> numbers.stream().map(InMap::new).toList();
            JsonMapper.shared()
                    .writeValueAsString(
                            new CollectionsSample(
                                    List.copyOf(numbers.stream().map(InList::new).toList()),
                                    Set.copyOf(numbers.stream().map(InSet::new).toList()),
                                    numbers.stream()
                                            .collect(
                                                    Collectors.toUnmodifiableMap(
                                                            String::valueOf, values))));
        }
    }
}
