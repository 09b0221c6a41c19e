package dev.kaptan.gateway.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tests ABAC against decisions recorded from Kubernetes. The first line of the fixture describes
 * how they were recorded.
 */
class UpstreamAbacTest {

    private static final AbacAuthorizer POLICY = AbacAuthorizer.read(resource("abac-policy.jsonl"));

    private static Path resource(String name) {
        try {
            return Path.of(UpstreamAbacTest.class.getResource(name).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    static Stream<List<String>> rows() throws IOException {
        return Files.readAllLines(resource("abac.tsv")).stream()
                .skip(2)
                .map(line -> List.of(line.split("\t", -1)));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void allowsWhatUpstreamAllows(List<String> row) {
        List<String> groups = row.get(1).isEmpty() ? List.of() : List.of(row.get(1).split(",", -1));
        var user = new User(row.get(0), "", groups, Map.of());

        var rejection = new PermissionChecker(POLICY).denial(user, request(row.get(2), row.get(3)));

        assertThat(rejection == null ? "" : rejection.getMessage()).isEqualTo(row.get(5));
    }

    private static RequestInfo request(String method, String url) {
        boolean watch = url.endsWith("?watch=true");
        return RequestInfoFactory.parse(
                method,
                watch ? url.substring(0, url.indexOf('?')) : url,
                watch
                        ? new QueryParameters(Map.of("watch", List.of("true")))
                        : QueryParameters.NONE);
    }

    @Test
    void reportsTheInvalidLine(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("p"), "# first\n{\"apiVersion\": \"v2\"}\n");

        assertThatThrownBy(() -> AbacAuthorizer.read(file))
                .hasMessageContaining("line 2: must have");
    }
}
