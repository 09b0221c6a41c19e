package dev.kaptan.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserNamespaceTest {

    private static final String RANGES = "1 100000 1000, 1001 300000 10";

    private static String ids(String users, String groups) {
        return "users [0 1000 1, %s] and groups [0 1000 1, %s]".formatted(users, groups);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 100000 1000, 1001 300000 10                | true
                    1 100000 1000, 1001 300000 99                | true
                    1 100000 1000, 1001 300000 10, 1011 400000 5 | true
                    1 100000 1000, 1001 300000 9                 | false
                    1 100000 2000, 2001 300000 10                | false
                    1 200000 1000, 1001 300000 10                | false
                    1 100000 1000                                | false
                    """)
    void filesKeepTheirOwnersIfIdsAreOnlyAdded(String later, boolean kept) {
        var earlier = ids(RANGES, RANGES);

        assertThat(UserNamespace.keepsIds(earlier, ids(later, RANGES))).isEqualTo(kept);
        assertThat(UserNamespace.keepsIds(earlier, ids(RANGES, later))).isEqualTo(kept);
    }
}
