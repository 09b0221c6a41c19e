package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

class CidrClaimsTest {

    private static final List<IpPrefix> CANDIDATES =
            ranges("10.244.0.0/16", "10.245.0.0/16", "10.246.0.0/16");

    @TempDir Path directory;

    private static List<IpPrefix> ranges(String... texts) {
        return Stream.of(texts).map(IpPrefix::parseSubnet).toList();
    }

    @Test
    void aRangeThatOverlapsAClaimOfAnotherSizeIsSkipped() throws Exception {
        var claims = new CidrClaims(directory.resolve("claims"));
        claims.tryClaim(
                IpPrefix.parseIpv4("10.244.0.0/15"),
                Files.createDirectory(directory.resolve("owner")));

        assertThat(claims.claimFirst(CANDIDATES, directory)).hasToString("10.246.0.0/16");
    }

    @Test
    void eachOwnerHasARangeUntilAllAreTaken() throws Exception {
        var claims = new CidrClaims(directory.resolve("claims"));
        for (var candidate : CANDIDATES) {
            var owner = Files.createDirectory(directory.resolve("of-" + candidate.first()));
            assertThat(claims.claimFirst(CANDIDATES, owner)).isEqualTo(candidate);
        }
        assertThat(claims.claimFirst(CANDIDATES, directory.resolve("late"))).isNull();
    }

    @Test
    void aRangeIsNotReleasedByAnotherOwner() throws Exception {
        var claims = new CidrClaims(directory.resolve("claims"));
        var range = CANDIDATES.getFirst();
        var owner = Files.createDirectory(directory.resolve("owner"));
        assertThat(claims.tryClaim(range, owner)).isTrue();
        claims.release(range, directory.resolve("other"));
        assertThat(claims.tryClaim(range, directory.resolve("other"))).isFalse();
        claims.release(range, owner);
        assertThat(claims.tryClaim(range, directory.resolve("other"))).isTrue();
    }
}
