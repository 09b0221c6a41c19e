package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class DataDirectoryChangeTest {

    /** Each file is a path and a digit that identifies it. The file p is written at each start. */
    private static Map<String, String> files(String list) {
        return Stream.of(list.split(" "))
                .collect(
                        Collectors.toMap(
                                each -> each.substring(0, each.length() - 1),
                                each -> each.substring(each.length() - 1)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "into a subdirectory,  a1 s/b2,   a1 s/b2 n/a3 n/s/b4,     n/p, '',  n/",
        "into a sibling,       o/a1 o/b2, o/a1 o/b2 n/a3 n/b4,     n/p, o/,  n/",
        "into the parent,      o/a1 o/b2, o/a1 o/b2 a3 b4,         p,   o/,  ''",
        "a backup below,       a1 b2,     a1 b2 n/a3 n/b4,         p,   ,",
        "a backup above,       o/a1 o/b2, o/a1 o/b2 a3 b4,         o/p, ,",
        "moved,                a1 b2,     n/a1 n/b2,               n/p, ,",
        "other files,          a1 b2,     a1 b2 n/c3 n/d4,         n/p, ,",
        "replaced in place,    a1 b2,     a3 b4,                   p,   ,"
    })
    void needsASecondSetOfFilesThatIsInUse(
            String name, String old, String upgraded, String written, String from, String to) {
        var change =
                DataDirectoryChange.find(
                        files(old),
                        files(upgraded + " " + written + "8"),
                        files(upgraded + " " + written + "9"));

        assertThat(change).isEqualTo(to == null ? null : new DataDirectoryChange(from, to));
    }
}
