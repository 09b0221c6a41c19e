package dev.kaptan.testing;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the tests of a class among shards: {@code -Dkaptan.part=2/6} is the second sixth. */
public final class TestParts {

    private TestParts() {}

    public static <T> Stream<T> select(List<T> tests) {
        var part = System.getProperty("kaptan.part", "1/1").split("/", 2);
        return IntStream.range(0, tests.size())
                .filter(i -> i % Integer.parseInt(part[1]) == Integer.parseInt(part[0]) - 1)
                .mapToObj(tests::get);
    }
}
